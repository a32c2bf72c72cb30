package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;

/** Checks that the last copies of acknowledged records are not erased. */
final class RecordsKept {

    /** A replica stores its high watermark every 5 s, and a record needs some time to be committed. */
    private static final long UNSTORED_COMMIT_MS = 8_000;

    private RecordsKept() {}

    static Findings neverErased(Observations seen) {
        Findings findings = new Findings("the last copy of a record is never erased");
        for (Write write : seen.acknowledged()) {
            // A scheduled record is erased when it is delivered.
            if (write.hasOffset() && !seen.copies().destroyed().contains(write.key()) && !mayBeTruncated(write, seen)) {
                findings.checked();
                if (!seen.copies().exist(write.key())) {
                    write.report(findings, "is on no disk");
                }
            }
        }
        return findings;
    }

    /** After a crash, a follower does not know that its last records were committed, so it lets an outdated leader remove them. */
    private static boolean mayBeTruncated(Write write, Observations seen) {
        return seen.excuses(write).contains(Excuse.Kind.OUTDATED_DISK)
                && seen.copies().reduced().contains(write.key())
                && seen.processes().crashesMs().stream()
                        .anyMatch(ms -> ms >= write.sentMs() && ms - write.sentMs() < UNSTORED_COMMIT_MS);
    }
}
