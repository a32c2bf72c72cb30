package io.barnabas.net.common.compare.rules;

import java.util.Comparator;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;

/**
 * One thing that a command copies, such as a topic, a partition or a version of a schema.
 *
 * @param name the name in the result, also where the source has another one
 */
public record Item(Kind kind, String name) implements Comparable<Item> {

    private static final Comparator<Item> ORDER =
            Comparator.comparing(Item::kind).thenComparing(Item::name);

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

    public static Item topic(String name) {
        return new Item(Kind.TOPIC, name);
    }

    public static Item partition(TopicPartition partition) {
        return new Item(Kind.PARTITION, partition.topic() + ":" + partition.partition());
    }

    public static Item group(String id, boolean share) {
        return new Item(share ? Kind.SHARE_GROUP : Kind.GROUP, id);
    }

    /** Whether this is a consumer group or a share group. */
    public boolean isGroup() {
        return kind == Kind.GROUP || kind == Kind.SHARE_GROUP;
    }

    @Override
    public int compareTo(Item other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + name;
    }
}
