package io.barnabas.net.broker.events;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.security.access.Access;
import java.util.List;

/**
 * Hides the events whose content Kafka's requests would refuse to a user who may describe the cluster. Names are not hidden, since
 * DescribeLogDirs, ListGroups and DescribeAcls show them.
 */
public final class EventAccess {

    private EventAccess() {}

    public static boolean shows(Event event, Access access) {
        return switch (event.kind()) {
            case SETTING ->
                access.allowsCluster(Operation.DESCRIBE_CONFIGS) && allows(access, Operation.DESCRIBE_CONFIGS, event);
            case TOPIC -> allows(access, Operation.DESCRIBE, event);
            case ACCESS -> allows(access, Operation.DESCRIBE_TOKENS, event);
            case ELECTION, NODE, MOVE, DISK, LINK, OPERATION -> true;
        };
    }

    /** An unknown resource is shown only to users who could give themselves any right. */
    private static boolean allows(Access access, Operation operation, Event event) {
        List<Event.Resource> resources = event.resources();
        return resources == null
                ? access.allowsCluster(Operation.ALTER)
                : resources.stream()
                        .allMatch(resource -> resource.name() == null
                                ? access.allowsCluster(Operation.ALTER)
                                : access.allows(operation, resource.kind(), resource.name()));
    }
}
