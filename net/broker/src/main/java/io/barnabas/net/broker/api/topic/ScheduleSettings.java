package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.net.broker.security.access.Access;
import java.util.Map;
import java.util.Optional;

/** Checks the settings of delayed delivery in a client's request, before they are proposed. */
public final class ScheduleSettings {

    private ScheduleSettings() {}

    /** Returns why a client cannot set these settings for a topic; empty when it can. */
    public static Optional<String> validationError(Access access, String topic, Map<String, String> set) {
        // The records of a copy that becomes a schedule topic end up in its target.
        return ScheduleTopics.targetName(topic)
                .filter(target -> ScheduleTopics.isMarked(set) && !access.allowsTopic(Operation.WRITE, target))
                .map(target -> ScheduleTopics.MARK + " needs the permission to write to topic '" + target + "'");
    }
}
