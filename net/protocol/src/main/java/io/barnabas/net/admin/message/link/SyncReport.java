package io.barnabas.net.admin.message.link;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.List;
import java.util.Map;

/**
 * The progress of everything that a link mirrors besides records, as the leader of the metadata quorum knows it.
 *
 * @param ageMs the time since the start of the last round that succeeded; no entry when none has on this node
 */
public record SyncReport(Map<Subject, Long> ageMs, List<LinkProblem> problems) {

    /** The things that are synchronized in rounds. */
    public enum Subject {
        TOPICS,
        GROUPS,
        USERS,
        ACLS,
        QUOTAS,
        /** A subject of a later release. */
        @JsonEnumDefaultValue
        OTHER
    }
}
