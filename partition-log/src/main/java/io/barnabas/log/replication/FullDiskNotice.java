package io.barnabas.log.replication;

import io.barnabas.log.TopicSize;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * A node's message to another one that says which of its replicas are on full disks. It is advice to leaders and no part of the
 * replication protocol: it may be lost, and releases that do not know its kind ignore it.
 *
 * <pre>
 *   kind (1)   isAll (1)   number of partitions (4), each (16)   number of topics (1), each: bytes (8), length (2), name
 * </pre>
 *
 * @param isAll whether all replicas of the node are on full disks; {@code partitions} is empty then
 * @param largestTopics the largest topics on a full disk
 */
record FullDiskNotice(boolean isAll, Set<UUID> partitions, List<TopicSize> largestTopics) {

    /** Says that no disk is full any more. */
    static final FullDiskNotice NONE = new FullDiskNotice(false, Set.of(), List.of());

    boolean covers(UUID partition) {
        return isAll || partitions.contains(partition);
    }

    boolean coversSameAs(FullDiskNotice other) {
        return isAll == other.isAll && partitions.equals(other.partitions);
    }

    static boolean isIn(ByteBuffer frame) {
        return frame.hasRemaining() && frame.get(frame.position()) == MessageCodec.FULL_DISK;
    }

    ByteBuffer encode() {
        int size = 1 + 1 + Integer.BYTES + partitions.size() * 2 * Long.BYTES + 1;
        for (TopicSize topic : largestTopics) {
            size += Long.BYTES + Short.BYTES + nameOf(topic).length;
        }
        ByteBuffer out = ByteBuffer.allocate(size)
                .put(MessageCodec.FULL_DISK)
                .put((byte) (isAll ? 1 : 0))
                .putInt(partitions.size());
        partitions.forEach(id -> out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()));
        out.put((byte) largestTopics.size());
        for (TopicSize topic : largestTopics) {
            byte[] name = nameOf(topic);
            out.putLong(topic.bytes()).putShort((short) name.length).put(name);
        }
        return out.flip();
    }

    private static byte[] nameOf(TopicSize topic) {
        return topic.topic().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Decodes a frame for which {@link #isIn} holds. Bytes behind the known fields are ignored.
     *
     * @throws IllegalArgumentException when the frame is cut short
     */
    static FullDiskNotice decode(ByteBuffer frame) {
        try {
            ByteBuffer in = frame.slice().position(1);
            boolean isAll = in.get() != 0;
            Set<UUID> partitions = new HashSet<>();
            for (int left = in.getInt(); left > 0; left--) {
                partitions.add(new UUID(in.getLong(), in.getLong()));
            }
            List<TopicSize> topics = new ArrayList<>();
            for (int left = in.get(); left > 0; left--) {
                long bytes = in.getLong();
                byte[] name = new byte[Short.toUnsignedInt(in.getShort())];
                in.get(name);
                topics.add(new TopicSize(new String(name, StandardCharsets.UTF_8), bytes));
            }
            return new FullDiskNotice(isAll, partitions, topics);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a disk-full notice is truncated", e);
        }
    }
}
