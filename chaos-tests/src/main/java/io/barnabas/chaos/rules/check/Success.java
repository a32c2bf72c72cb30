package io.barnabas.chaos.rules.check;

import java.util.Collection;

/** A command that exited with 0, and whether its result was seen afterwards. */
public record Success(String command, boolean isConfirmed) {

    /** Returns the findings about these commands, to which the caller may add those about other reports. */
    public static Findings check(Collection<Success> successes) {
        Findings findings = new Findings("whatever is reported as healthy, current or done is confirmed");
        for (Success success : successes) {
            findings.checked();
            if (!success.isConfirmed) {
                findings.broken(
                        "'" + success.command + "' exited with 0, but its result is not there", Place.of("cluster"));
            }
        }
        return findings;
    }
}
