package io.barnabas.net.admin.message.share;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** The headers of a dead letter that name its source and the reason why it was given up (KIP-1191). */
public final class LetterNotes {

    private static final String PREFIX = "__dlq.errors.";

    private final Iterable<Header> headers;

    /** Reads the headers of a dead letter. */
    public LetterNotes(Iterable<Header> headers) {
        this.headers = headers;
    }

    /** Returns the headers that a record had before it became a dead letter. */
    public static List<Header> without(Iterable<Header> headers) {
        List<Header> own = new ArrayList<>();
        for (Header header : headers) {
            if (!header.key().startsWith(PREFIX)) {
                own.add(header);
            }
        }
        return own;
    }

    /**
     * Returns the headers of a dead letter.
     *
     * @param headers the original record's headers
     */
    public static List<Header> add(
            Iterable<Header> headers, TopicPartition source, long offset, String group, GivenUp given) {
        // A record that was a dead letter before keeps only the notes of its last source.
        List<Header> all = without(headers);
        all.add(header("topic", source.topic()));
        all.add(header("partition", Integer.toString(source.partition())));
        all.add(header("offset", Long.toString(offset)));
        all.add(header("group", group));
        all.add(header("delivery.count", Integer.toString(given.deliveries())));
        all.add(header(
                "message",
                switch (given.reason()) {
                    case REJECTED -> "a consumer rejected it";
                    case DELIVERED_TOO_OFTEN -> "no consumer finished it";
                }));
        return all;
    }

    /** Returns the header by which a letter without content recognizes its record, also after a restore or a failover. */
    public static Header timestamp(long timestampMs) {
        return header("timestamp", Long.toString(timestampMs));
    }

    private static Header header(String name, String value) {
        return new RecordHeader(PREFIX + name, value.getBytes(StandardCharsets.UTF_8));
    }

    private String note(String name) {
        for (Header header : headers) {
            if (header.key().equals(PREFIX + name) && header.value() != null) {
                return new String(header.value(), StandardCharsets.UTF_8);
            }
        }
        return "";
    }

    /**
     * Whether the record is a dead letter of that group. Clients with write access to the dead letter topic may write other
     * records there.
     */
    public boolean isOf(String group) {
        return note("group").equals(group)
                && note("partition").matches("\\d{1,9}")
                && note("offset").matches("\\d{1,18}")
                && note("delivery.count").matches("\\d{1,9}");
    }

    /** The partition that the original record comes from. */
    public TopicPartition source() {
        return new TopicPartition(note("topic"), Integer.parseInt(note("partition")));
    }

    /** The offset of the original record in its source partition. */
    public long offset() {
        return Long.parseLong(note("offset"));
    }

    /** Whether the record that is now at the {@link #offset} can be the original. A new or recovered topic reuses offsets. */
    public boolean matchesTimestamp(long timestampMs) {
        return note("timestamp").isEmpty() || note("timestamp").equals(Long.toString(timestampMs));
    }

    public int deliveries() {
        return Integer.parseInt(note("delivery.count"));
    }

    /** Why the record was given up, in words. */
    public String reason() {
        return note("message");
    }
}
