package io.barnabas.metadata;

import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/**
 * Keys of the group store, all numbers big-endian:
 *
 * <pre>
 *   membership    shard (2 bytes), length of the group's id (4), group, kind (1), member id, regex or topic:partition
 *   offsets       shard (2), length (4), group, length of the topic's name (4), topic, partition (4)
 *   progress      as offsets
 *   pending       as offsets, producer id (8)
 *   transactions  as membership, with the transactional id in the group's place
 * </pre>
 *
 * <p>The keys of one group, of one transactional id, or of one shard form one range.
 */
final class GroupKeys {

    /** The order of a group's offsets in the store. The name of a topic is ASCII, and follows its length. */
    static final Comparator<TopicPartition> PARTITION_ORDER = Comparator.<TopicPartition>comparingInt(
                    partition -> partition.topic().length())
            .thenComparing(Comparator.naturalOrder());

    private static final byte CLASSIC_GROUP = 1;
    private static final byte CONSUMER_GROUP = 2;
    private static final byte CONSUMER_MEMBER = 3;
    private static final byte TARGET_ASSIGNMENT = 4;
    private static final byte CURRENT_ASSIGNMENT = 5;
    private static final byte RESOLVED_REGEX = 6;
    private static final byte SHARE_GROUP = 7;
    private static final byte SHARE_MEMBER = 8;
    private static final byte SHARE_HOLDER = 9;
    private static final byte STREAMS_GROUP = 10;
    private static final byte STREAMS_TOPOLOGY = 11;
    private static final byte STREAMS_MEMBER = 12;

    private static final byte TRANSACTION = 1;
    private static final byte TRANSACTION_PARTITION = 2;
    private static final byte TRANSACTION_GROUP = 3;

    private static final int GROUP_AT = Short.BYTES + Integer.BYTES;

    private GroupKeys() {}

    static byte[] shard(int shard) {
        return ByteBuffer.allocate(Short.BYTES).putShort((short) shard).array();
    }

    static byte[] group(String group) {
        byte[] id = group.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + Integer.BYTES + id.length)
                .putShort((short) GroupShards.of(group))
                .putInt(id.length)
                .put(id)
                .array();
    }

    /** Returns the start of the keys of a shard's ids that have this many bytes, and begin with these. */
    static byte[] ids(int shard, int length, byte[] start) {
        return ByteBuffer.allocate(GROUP_AT + start.length)
                .putShort((short) shard)
                .putInt(length)
                .put(start)
                .array();
    }

    /** Returns the number of bytes in the group of a key. */
    static int lengthOfGroup(byte[] key) {
        return prefixLength(key) - GROUP_AT;
    }

    /** Returns the group of a key. */
    static String groupOf(byte[] key) {
        return new String(key, GROUP_AT, ByteBuffer.wrap(key).getInt(Short.BYTES), StandardCharsets.UTF_8);
    }

    /** Returns the first key after all keys of a key's group. */
    static byte[] afterGroupOf(byte[] key) {
        return after(Arrays.copyOf(key, prefixLength(key)));
    }

    /** Returns the first key after all keys with the prefix, which must not consist of 0xff bytes alone. */
    static byte[] after(byte[] prefix) {
        int last = prefix.length - 1;
        while (prefix[last] == (byte) 0xff) {
            last--;
        }
        byte[] next = Arrays.copyOf(prefix, last + 1);
        next[last]++;
        return next;
    }

    static byte[] classicGroup(String group) {
        return membership(group, CLASSIC_GROUP, "");
    }

    static byte[] consumerGroup(String group) {
        return membership(group, CONSUMER_GROUP, "");
    }

    static byte[] shareGroup(String group) {
        return membership(group, SHARE_GROUP, "");
    }

    static byte[] consumerMember(String group, String memberId) {
        return membership(group, CONSUMER_MEMBER, memberId);
    }

    static byte[] targetAssignment(String group, String memberId) {
        return membership(group, TARGET_ASSIGNMENT, memberId);
    }

    static byte[] currentAssignment(String group, String memberId) {
        return membership(group, CURRENT_ASSIGNMENT, memberId);
    }

    static byte[] resolvedRegex(String group, String regex) {
        return membership(group, RESOLVED_REGEX, regex);
    }

    /** The key is unambiguous, since a topic's name contains no colon. */
    private static byte[] shareHolder(String group, String topic, int partition) {
        return membership(group, SHARE_HOLDER, topic + ":" + partition);
    }

    private static byte[] membership(String group, byte kind, String name) {
        byte[] prefix = group(group);
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(prefix.length + 1 + bytes.length)
                .put(prefix)
                .put(kind)
                .put(bytes)
                .array();
    }

    static byte[] offset(String group, String topic, int partition) {
        byte[] prefix = group(group);
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(prefix.length + Integer.BYTES + name.length + Integer.BYTES)
                .put(prefix)
                .putInt(name.length)
                .put(name)
                .putInt(partition)
                .array();
    }

    static byte[] pendingOffset(GroupRecord.CommittedOffset offset, long producerId) {
        byte[] key = offset(offset.group(), offset.topic(), offset.partition());
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .put(key)
                .putLong(producerId)
                .array();
    }

    /** Returns the producer id in a {@link #pendingOffset} key. */
    static long producerOf(byte[] pendingOffset) {
        return ByteBuffer.wrap(pendingOffset).getLong(pendingOffset.length - Long.BYTES);
    }

    /** Returns the key under which a pending offset is stored when its transaction commits. */
    static byte[] withoutProducer(byte[] pendingOffset) {
        return Arrays.copyOf(pendingOffset, pendingOffset.length - Long.BYTES);
    }

    static byte[] transaction(String transactionalId) {
        return membership(transactionalId, TRANSACTION, "");
    }

    /** Returns a key that sorts before the partitions and groups of a transaction, and after its state. */
    static byte[] transactionContent(String transactionalId) {
        return membership(transactionalId, TRANSACTION_PARTITION, "");
    }

    static byte[] transactionPartition(String transactionalId, TransactionPartition partition) {
        byte[] prefix = transactionContent(transactionalId);
        return ByteBuffer.allocate(prefix.length + 2 * Long.BYTES + Integer.BYTES)
                .put(prefix)
                .putLong(partition.topicId().getMostSignificantBits())
                .putLong(partition.topicId().getLeastSignificantBits())
                .putInt(partition.partition())
                .array();
    }

    static byte[] transactionGroup(String transactionalId, String group) {
        return membership(transactionalId, TRANSACTION_GROUP, group);
    }

    /** The topic and partition of an offset. */
    record Place(String topic, int partition) {}

    /**
     * Reads the topic and partition from an {@link #offset} key.
     *
     * @param prefixLength the length of the prefix with the shard and the group
     */
    static Place place(byte[] key, int prefixLength) {
        ByteBuffer rest = ByteBuffer.wrap(key).position(prefixLength);
        byte[] name = new byte[rest.getInt()];
        rest.get(name);
        return new Place(new String(name, StandardCharsets.UTF_8), rest.getInt());
    }

    /** Returns the kind of a membership key; empty when the {@link GroupLog} has no such records. */
    static Optional<GroupLog.Kind> loggedKind(byte[] key) {
        return Optional.ofNullable(
                switch (key[prefixLength(key)]) {
                    case CLASSIC_GROUP -> GroupLog.Kind.CLASSIC_GROUP;
                    case CONSUMER_GROUP -> GroupLog.Kind.CONSUMER_GROUP;
                    case CONSUMER_MEMBER -> GroupLog.Kind.CONSUMER_MEMBER;
                    case TARGET_ASSIGNMENT -> GroupLog.Kind.TARGET_ASSIGNMENT;
                    case CURRENT_ASSIGNMENT -> GroupLog.Kind.CURRENT_ASSIGNMENT;
                    default -> null;
                });
    }

    /** Decodes an {@link #offset} key, or a membership key of a {@link #loggedKind}. */
    static GroupLog.Key logKey(boolean isOffset, byte[] key) {
        int prefix = prefixLength(key);
        if (isOffset) {
            Place place = place(key, prefix);
            return new GroupLog.Key(GroupLog.Kind.OFFSET, groupOf(key), place.topic(), place.partition());
        }
        String member = new String(key, prefix + 1, key.length - prefix - 1, StandardCharsets.UTF_8);
        return new GroupLog.Key(loggedKind(key).orElseThrow(), groupOf(key), member, -1);
    }

    /** Returns the length of the shard and the group with which a key begins. */
    private static int prefixLength(byte[] key) {
        return GROUP_AT + ByteBuffer.wrap(key).getInt(Short.BYTES);
    }

    /** Returns the key that a record sets or removes; for the removal of a group, the prefix of its keys. */
    static byte[] of(GroupRecord record) {
        return switch (record) {
            case GroupRecord.ClassicGroupState r -> classicGroup(r.group());
            case GroupRecord.ConsumerGroupState r -> consumerGroup(r.group());
            case GroupRecord.ConsumerMemberState r -> consumerMember(r.group(), r.memberId());
            case GroupRecord.TargetAssignment r -> targetAssignment(r.group(), r.memberId());
            case GroupRecord.CurrentAssignment r -> currentAssignment(r.group(), r.memberId());
            case GroupRecord.ResolvedRegex r -> resolvedRegex(r.group(), r.regex());
            case GroupRecord.RegexRemoved r -> resolvedRegex(r.group(), r.regex());
            case GroupRecord.CommittedOffset r -> offset(r.group(), r.topic(), r.partition());
            case GroupRecord.OffsetRemoved r -> offset(r.group(), r.topic(), r.partition());
            case GroupRecord.ConsumerMemberRemoved r -> consumerMember(r.group(), r.memberId());
            case GroupRecord.MembershipRemoved r -> group(r.group());
            case GroupRecord.GroupRemoved r -> group(r.group());
            case GroupRecord.StreamsGroupState r -> membership(r.group(), STREAMS_GROUP, "");
            case GroupRecord.StreamsTopology r -> membership(r.group(), STREAMS_TOPOLOGY, "");
            case GroupRecord.StreamsMemberState r -> membership(r.group(), STREAMS_MEMBER, r.memberId());
            case GroupRecord.StreamsMemberRemoved r -> membership(r.group(), STREAMS_MEMBER, r.memberId());
            case GroupRecord.ShareGroupState r -> shareGroup(r.group());
            case GroupRecord.ShareMemberState r -> membership(r.group(), SHARE_MEMBER, r.memberId());
            case GroupRecord.ShareMemberRemoved r -> membership(r.group(), SHARE_MEMBER, r.memberId());
            case GroupRecord.ShareHolder r -> shareHolder(r.group(), r.topic(), r.partition());
            case GroupRecord.ShareHolderRemoved r -> shareHolder(r.group(), r.topic(), r.partition());
            case GroupRecord.ShareWrite r -> offset(r.group(), r.topic(), r.partition());
        };
    }
}
