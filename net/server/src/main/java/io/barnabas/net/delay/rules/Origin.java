package io.barnabas.net.delay.rules;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * Identifies the scheduled record that a delivered record came from, also in a copy of the topics in another cluster.
 *
 * @param id the offset at which the producer's record was stored
 * @param appendMs the time at which it was stored; after a failover, another record may have the same offset
 */
public record Origin(long id, long appendMs) {

    /** The header of a delivered record, with the value {@code OFFSET:APPEND_MS}. */
    public static final String HEADER = "barnabas.scheduled";

    public Header header() {
        return new RecordHeader(HEADER, (id + ":" + appendMs).getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the origin that a record's headers name; empty when they name none that is valid. */
    public static Optional<Origin> in(List<Header> headers) {
        return headers.stream()
                .filter(header -> header.key().equals(HEADER) && header.value() != null)
                .findFirst()
                .flatMap(header -> parse(new String(header.value(), StandardCharsets.US_ASCII)));
    }

    private static Optional<Origin> parse(String text) {
        int colon = text.indexOf(':');
        try {
            return colon < 0
                    ? Optional.empty()
                    : Optional.of(new Origin(
                            Long.parseLong(text.substring(0, colon)), Long.parseLong(text.substring(colon + 1))));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
