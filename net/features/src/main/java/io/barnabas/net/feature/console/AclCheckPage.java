package io.barnabas.net.feature.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.security.AclBindings;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Judges whether a change of ACLs would take away the user's own right to list and change ACLs. It changes nothing. */
public final class AclCheckPage implements Page {

    public static final String PATH = "/api/v1/acl-check";

    private final AccessControl control;

    public AclCheckPage(AccessControl control) {
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException {
        if (!request.method().equals(HttpMethod.POST)) {
            throw new RefusedException(405, "POST a JSON object with the lists of ACLs to 'add' and to 'remove'");
        }
        if (!request.access(control).allowsCluster(Operation.ALTER)) {
            throw new RefusedException(403, request.principal() + " may not alter the cluster");
        }
        JsonNode change = request.json();
        Access after = control.after(
                        rules(change.path("add"), acl -> AclBindings.validationErrorAsNew(acl, control::isSchedule)),
                        rules(change.path("remove"), AclBindings::validationError))
                .of(request.user(), request.remote())
                .quietly();
        return Reply.json(JsonNodeFactory.instance
                .objectNode()
                .put("user", request.user().name())
                .put("locksOut", !after.allowsCluster(Operation.ALTER) || !after.allowsCluster(Operation.DESCRIBE))
                .toString());
    }

    /** Reads ACLs that have the fields and numbers of a DescribeAcls response. */
    private static List<AccessRule> rules(JsonNode acls, Function<AclBinding, Optional<String>> validation)
            throws RefusedException {
        List<AccessRule> rules = new ArrayList<>();
        for (JsonNode acl : acls) {
            AclBinding binding = new AclBinding(
                    new ResourcePattern(
                            ResourceType.fromCode(code(acl, "resourceType")),
                            acl.path("resourceName").asText(),
                            PatternType.fromCode(code(acl, "patternType"))),
                    new AccessControlEntry(
                            acl.path("principal").asText(),
                            acl.path("host").asText(),
                            AclOperation.fromCode(code(acl, "operation")),
                            AclPermissionType.fromCode(code(acl, "permissionType"))));
            Optional<String> error = validation.apply(binding);
            if (error.isPresent()) {
                throw new RefusedException(400, error.get());
            }
            rules.add(AclBindings.toRule(binding));
        }
        return rules;
    }

    private static byte code(JsonNode acl, String field) {
        return (byte) Math.clamp(acl.path(field).asLong(), 0, Byte.MAX_VALUE);
    }
}
