package io.barnabas.net.common.config;

import io.barnabas.metadata.rules.image.ScheduleTopics;
import java.util.Map;
import java.util.Optional;

/** The names of {@link ScheduleTopics schedule topics}, for commands and other clients, which do not know the metadata. */
public final class ScheduleNames {

    /** The warning before a schedule topic is deleted, by itself or with its target. */
    public static final String WAITING_RECORDS_LOST =
            "Records that are waiting for delayed delivery will never be delivered.";

    private ScheduleNames() {}

    /** Returns the name that the schedule topic of a topic has or would have. */
    public static String nameFor(String target) {
        return ScheduleTopics.nameFor(target);
    }

    /** Returns the name of the target if a topic of this name were a schedule topic; empty if none can have the name. */
    public static Optional<String> targetName(String name) {
        return ScheduleTopics.targetName(name);
    }

    /** Whether a topic with this name and these settings is a schedule topic. */
    public static boolean isSchedule(String name, Map<String, String> settings) {
        return ScheduleTopics.isSchedule(name, settings);
    }
}
