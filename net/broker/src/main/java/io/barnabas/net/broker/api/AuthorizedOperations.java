package io.barnabas.net.broker.api;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.net.broker.security.access.Access;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.utils.Utils;

/** Computes the operations that a client may perform on a resource, as the bit field of the protocol (KIP-430). */
public final class AuthorizedOperations {

    private AuthorizedOperations() {}

    /** Returns the permitted operations on the cluster; none when the client may not even describe it. */
    public static int ofCluster(Access access) {
        return access.allowsCluster(Operation.DESCRIBE)
                ? of(access, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME)
                : 0;
    }

    /** Returns the permitted operations on a topic, a group or the cluster. */
    public static int of(Access access, ResourceKind kind, String name) {
        Access quiet = access.quietly();
        return Utils.to32BitField(kind.operations().stream()
                .filter(operation -> quiet.allows(operation, kind, name))
                .map(operation -> AclOperation.valueOf(operation.name()).code())
                .collect(Collectors.toSet()));
    }
}
