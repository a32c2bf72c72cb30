package io.barnabas.net.feature.copy.link.sync.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** The offsets of many groups, in about 8 bytes each and their metadata. As objects, they would take over ten times as much. */
public final class PackedOffsets {

    /** The heap for a group, without its name and offsets. */
    private static final int GROUP_BYTES = 120;

    /** The largest encoding of a partition's number, an offset and the length of its metadata. */
    private static final int MAX_NUMBERS_BYTES = 20;

    private final List<TopicPartition> partitions;
    private final Map<CopiedItem, byte[]> groups;
    private final Map<TopicPartition, Integer> numbers = new HashMap<>();
    private final BitSet removed = new BitSet();
    private long bytes;

    public PackedOffsets() {
        this(new ArrayList<>(), new HashMap<>());
    }

    private PackedOffsets(List<TopicPartition> partitions, Map<CopiedItem, byte[]> groups) {
        this.partitions = partitions;
        this.groups = groups;
    }

    /** Adds a group that is not present yet. */
    public void add(CopiedItem group, Map<TopicPartition, GroupPosition> positions) {
        ByteBuffer out = ByteBuffer.allocate(positions.values().stream()
                .mapToInt(
                        position -> MAX_NUMBERS_BYTES + 3 * position.metadata().length())
                .sum());
        positions.forEach((id, position) -> {
            int number = numbers.computeIfAbsent(id, _ -> partitions.size());
            if (number == partitions.size()) {
                partitions.add(id);
            }
            byte[] metadata = position.metadata().getBytes(UTF_8);
            ByteUtils.writeUnsignedVarint(number, out);
            ByteUtils.writeVarlong(position.offset(), out);
            ByteUtils.writeUnsignedVarint(metadata.length, out);
            out.put(metadata);
        });
        groups.put(group, Arrays.copyOf(out.array(), out.position()));
        bytes += GROUP_BYTES + group.name().length() + out.position();
    }

    /** Returns a modifiable copy of a group's offsets; empty for an unknown group. */
    public Map<TopicPartition, GroupPosition> of(CopiedItem group) {
        Map<TopicPartition, GroupPosition> positions = new HashMap<>();
        ByteBuffer in = ByteBuffer.wrap(groups.getOrDefault(group, new byte[0]));
        while (in.hasRemaining()) {
            int number = ByteUtils.readUnsignedVarint(in);
            long offset = ByteUtils.readVarlong(in);
            byte[] metadata = new byte[ByteUtils.readUnsignedVarint(in)];
            in.get(metadata);
            if (!removed.get(number)) {
                positions.put(partitions.get(number), new GroupPosition(offset, new String(metadata, UTF_8)));
            }
        }
        return positions;
    }

    /** Returns a view without the offsets on some partitions. All groups must have been added. */
    public PackedOffsets without(Predicate<TopicPartition> isLeftOut) {
        PackedOffsets view = new PackedOffsets(partitions, groups);
        for (int number = 0; number < partitions.size(); number++) {
            view.removed.set(number, removed.get(number) || isLeftOut.test(partitions.get(number)));
        }
        return view;
    }

    public Set<CopiedItem> groups() {
        return groups.keySet();
    }

    /** Estimates the heap that the added groups take. */
    public long bytes() {
        return bytes;
    }
}
