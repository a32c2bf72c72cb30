package io.barnabas.net.common.compare.rules;

import java.util.Comparator;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;

/**
 * One thing that a command copies, such as a topic, a partition or a version of a schema.
 *
 * @param name the name in the result, also where the source has another one
 */
public record CopiedItem(Kind kind, String name) implements Comparable<CopiedItem> {

    private static final Comparator<CopiedItem> ORDER =
            Comparator.comparing(CopiedItem::kind).thenComparing(CopiedItem::name);

    /** The kinds of items, in the order in which their differences are reported. */
    public enum Kind {
        TOPIC,
        PARTITION,
        GROUP,
        SHARE_GROUP,
        SCHEMA,
        CONFIG,
        MODE,
        ASSOCIATION
    }

    public static CopiedItem topic(String name) {
        return new CopiedItem(Kind.TOPIC, name);
    }

    public static CopiedItem partition(TopicPartition partition) {
        return new CopiedItem(Kind.PARTITION, partition.topic() + ":" + partition.partition());
    }

    public static CopiedItem group(String id, boolean share) {
        return new CopiedItem(share ? Kind.SHARE_GROUP : Kind.GROUP, id);
    }

    /** Whether this is a consumer group or a share group. */
    public boolean isGroup() {
        return kind == Kind.GROUP || kind == Kind.SHARE_GROUP;
    }

    @Override
    public int compareTo(CopiedItem other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + name;
    }
}
