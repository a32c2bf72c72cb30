package io.barnabas.net.admin.health.rules;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/** The urgency of a finding, the most urgent first. A cluster has the severity of its most urgent finding. */
public enum Severity {
    /** Clients are affected, or may be. */
    @JsonEnumDefaultValue
    ERROR,
    /** Clients are served, but a part of the cluster does not work. */
    DEGRADED,
    /** Everything works, but one failure would stop a part of the cluster, a disk is nearly full, or a link is not current. */
    WARNING,
    /** Nothing is wrong; a finding of this severity is a note. */
    OK;

    /** Whether everything works. */
    public boolean isWorking() {
        return this == WARNING || this == OK;
    }
}
