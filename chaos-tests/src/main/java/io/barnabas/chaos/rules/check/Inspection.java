package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Fact;
import java.util.Collection;
import java.util.List;

/** The promises that every kind of run checks on the running cluster. The journal has the results. */
public enum Inspection {
    RECOVERY("the cluster becomes healthy by itself, or by the commands that status advises"),
    REPORTS("whatever is reported as healthy, current or done is confirmed"),
    REPLICAS("all in-sync replicas of a partition give a consumer the same result"),
    FALSE_ALARMS("the cluster reports no difference between equal replicas"),
    DEAD_LETTERS("each rejected job has a dead letter that is kept, and is redriven once"),
    UNDELETES("an undeleted topic has its records at their offsets, its settings and its group's positions"),
    SPACES("a space has no more partitions and groups than it may, and gets those"),
    PROCESSES("no node runs out of memory, or ends for a reason that the plan does not explain"),
    INTERNAL_ERRORS("no node logs an internal error");

    private final String promise;

    Inspection(String promise) {
        this.promise = promise;
    }

    public String promise() {
        return promise;
    }

    public Fact.Checked found(long checked, Collection<String> problems) {
        return new Fact.Checked(promise, checked, problems.size(), List.copyOf(problems), List.of(), List.of());
    }

    /** Returns the fact that a command exited with 0, and whether its result was seen afterwards. */
    public static Fact.Checked success(String command, boolean isConfirmed) {
        return REPORTS.found(
                1, isConfirmed ? List.of() : List.of("'" + command + "' exited with 0, but its result is not there"));
    }
}
