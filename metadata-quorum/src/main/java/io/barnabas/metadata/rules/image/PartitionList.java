package io.barnabas.metadata.rules.image;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntConsumer;

/**
 * The partitions of a topic, immutable. They are the leaves of a tree, so a change copies one path and shares the rest. Other
 * than with the vectors of PCollections, two versions can be compared without visiting what they share.
 */
final class PartitionList extends AbstractList<PartitionInfo> implements RandomAccess {

    private static final int BITS = 6;
    private static final int WIDTH = 1 << BITS;

    private final Object[] root;
    /** How far a partition number is shifted to give its slot in the root; 0 when the root holds the partitions. */
    private final int rootShift;

    private final int size;

    private PartitionList(Object[] root, int rootShift, int size) {
        this.root = root;
        this.rootShift = rootShift;
        this.size = size;
    }

    static PartitionList copyOf(List<PartitionInfo> partitions) {
        if (partitions instanceof PartitionList list) {
            return list;
        }
        Object[] level = partitions.toArray();
        int shift = 0;
        for (; level.length > WIDTH; shift += BITS) {
            Object[] parents = new Object[Math.ceilDiv(level.length, WIDTH)];
            for (int i = 0; i < parents.length; i++) {
                parents[i] = Arrays.copyOfRange(level, i * WIDTH, Math.min(level.length, (i + 1) * WIDTH));
            }
            level = parents;
        }
        return new PartitionList(level, shift, partitions.size());
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public PartitionInfo get(int number) {
        Objects.checkIndex(number, size);
        Object[] node = root;
        for (int shift = rootShift; shift > 0; shift -= BITS) {
            node = (Object[]) node[slot(number, shift)];
        }
        return (PartitionInfo) node[slot(number, 0)];
    }

    private static int slot(int number, int shift) {
        return (number >> shift) & (WIDTH - 1);
    }

    /** Returns the list with a partition in place of the one that has its number. */
    PartitionList with(PartitionInfo changed) {
        Objects.checkIndex(changed.partition(), size);
        return new PartitionList(with(root, rootShift, changed), rootShift, size);
    }

    private static Object[] with(Object[] node, int shift, PartitionInfo changed) {
        Object[] copy = node.clone();
        int slot = slot(changed.partition(), shift);
        copy[slot] = shift == 0 ? changed : with((Object[]) node[slot], shift - BITS, changed);
        return copy;
    }

    /** Passes on the numbers of the partitions that are in only one of two lists, or are not the same object in both. */
    @SuppressWarnings("ReferenceEquality") // unchanged partitions are shared
    void forEachDifference(PartitionList other, IntConsumer numbers) {
        if (size == other.size) {
            compare(root, other.root, rootShift, 0, numbers);
            return;
        }
        for (int number = 0; number < Math.max(size, other.size); number++) {
            if (number >= Math.min(size, other.size) || get(number) != other.get(number)) {
                numbers.accept(number);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private static void compare(Object[] one, Object[] other, int shift, int first, IntConsumer numbers) {
        for (int slot = 0; slot < one.length; slot++) {
            if (one[slot] == other[slot]) {
                continue;
            }
            int number = first + (slot << shift);
            if (shift == 0) {
                numbers.accept(number);
            } else {
                compare((Object[]) one[slot], (Object[]) other[slot], shift - BITS, number, numbers);
            }
        }
    }
}
