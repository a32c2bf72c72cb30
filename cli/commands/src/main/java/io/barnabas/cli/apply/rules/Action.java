package io.barnabas.cli.apply.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.schema.rules.Rights;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/** The request that a change makes for its resource. */
public sealed interface Action {

    /** Creates the topic, together with the settings of the same stage. */
    record CreateTopic(Configuration.Layout layout) implements Action {}

    record DeleteTopic() implements Action {}

    record AddPartitions(int total) implements Action {}

    record Replicate(int factor) implements Action {}

    /** Sets a setting or a quota; removes it when the value is empty. */
    record Setting(String key, Optional<String> value) implements Action {}

    /** Creates, changes or deletes a space; null stands for none. */
    record ReplaceSpace(SpaceMessages.@Nullable Definition expected, SpaceMessages.@Nullable Definition wanted)
            implements Action {}

    record AddAcl(AclBinding acl) implements Action {}

    record RemoveAcl(AclBinding acl) implements Action {}

    /**
     * A request to the schema registry.
     *
     * @param path the segments, not encoded
     * @param version the number that a new version has to get, since later requests refer to it
     */
    record Request(String method, List<String> path, JsonNode body, boolean force, OptionalInt version)
            implements Action {

        Request(String method, List<String> path) {
            this(method, path, JsonNodeFactory.instance.objectNode());
        }

        Request(String method, List<String> path, JsonNode body) {
            this(method, path, body, false, OptionalInt.empty());
        }

        /** Whether it changes a mode, which takes the rights on the cluster instead of those on the subject. */
        public boolean isForMode() {
            return path.getFirst().equals(RegistryState.MODE);
        }

        /** Returns the rights that the request takes. */
        public List<Rights.Action> rights() {
            if (!path.getFirst().equals("subjects")) {
                return List.of(Rights.Action.ALTER_CONFIGS);
            }
            if (method.equals("DELETE")) {
                return List.of(Rights.Action.DELETE);
            }
            return force ? List.of(Rights.Action.WRITE, Rights.Action.ALTER_CONFIGS) : List.of(Rights.Action.WRITE);
        }
    }
}
