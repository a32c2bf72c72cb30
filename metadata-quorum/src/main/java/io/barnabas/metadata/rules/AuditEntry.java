package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.Comparator;

/**
 * One entry of the audit trail. A later one with the same time, process and number replaces it.
 *
 * @param process random for each start of a node
 * @param number counts the entries of that process
 * @param user the principal; empty for a gap
 * @param count how often it has happened within a minute
 */
public record AuditEntry(
        @Tag(1) long timeMs,
        @Tag(value = 2, form = Tag.Form.FIXED) long process,
        @Tag(3) long number,
        @Tag(4) int node,
        @Tag(5) Kind kind,
        @Tag(6) String user,
        @Tag(7) String address,
        @Tag(8) String text,
        @Tag(9) long count) {

    public static final Comparator<AuditEntry> ORDER = Comparator.comparingLong(AuditEntry::timeMs)
            .thenComparingLong(AuditEntry::process)
            .thenComparingLong(AuditEntry::number);

    public enum Kind {
        @Tag(1)
        CHANGE,
        @Tag(2)
        REJECTION,
        /** Says that entries are missing. */
        @Tag(3)
        GAP
    }

    public AuditEntry repeated() {
        return new AuditEntry(timeMs, process, number, node, kind, user, address, text, count + 1);
    }
}
