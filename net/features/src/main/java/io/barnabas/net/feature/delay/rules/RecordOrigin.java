package io.barnabas.net.feature.delay.rules;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Identifies the scheduled record that a delivered record came from, also in a copy of the topics in another cluster.
 *
 * @param id the offset at which the producer's record was stored
 * @param appendMs the time at which it was stored; after a failover, another record may have the same offset
 */
public record RecordOrigin(long id, long appendMs) {

    /** The header of a delivered record, with the value {@code OFFSET:APPEND_MS}. */
    public static final String HEADER = "barnabas.scheduled";

    public Header header() {
        return new RecordHeader(HEADER, (id + ":" + appendMs).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the origin that the value of a header names; empty when it is not valid. */
    public static Optional<RecordOrigin> parse(String text) {
        int colon = text.indexOf(':');
        try {
            return colon < 0
                    ? Optional.empty()
                    : Optional.of(new RecordOrigin(
                            Long.parseLong(text.substring(0, colon)), Long.parseLong(text.substring(colon + 1))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
