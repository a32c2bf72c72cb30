package io.barnabas.log.tier.rules;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The segments in a listing of the store. One that is as a manifest describes it takes a bit of heap, instead of its name. */
public final class ListedSegments {
    private final PagedSegments expected;
    private final BitSet found = new BitSet();
    private final Map<SegmentName, Long> others = new HashMap<>();

    public ListedSegments(Manifest manifest) {
        this.expected = manifest.segments();
    }

    public void add(SegmentName name, long size) {
        int index = indexOf(name);
        if (index >= 0 && expected.get(index).objectBytes() == size) {
            found.set(index);
        } else {
            others.put(name, size);
        }
    }

    /** Returns the index of the segment that uses all records of an object; -1 if there is none. */
    private int indexOf(SegmentName name) {
        int index = expected.firstBeyond(name.baseOffset());
        if (index == expected.size() || name.isPlaceholder()) {
            return -1;
        }
        RemoteSegment segment = expected.get(index);
        boolean isWhole = segment.fromOffset() == name.baseOffset() && segment.toOffset() == name.nextOffset();
        return isWhole && segment.name().equals(name) ? index : -1;
    }

    /** Returns the size of an object; -1 if the store lacks it. */
    public long sizeOf(SegmentName name) {
        int index = indexOf(name);
        return index >= 0 && found.get(index) ? expected.get(index).objectBytes() : others.getOrDefault(name, -1L);
    }

    public boolean contains(SegmentName name) {
        return sizeOf(name) >= 0;
    }

    /** The objects that the manifest does not use whole, or with another size, and its placeholders. No other can fill a hole. */
    public Set<SegmentName> others() {
        return others.keySet();
    }

    /** Returns the objects that a later manifest may not list. */
    public Stream<SegmentName> notSharedWith(Manifest later) {
        Stream<SegmentName> dropped =
                found.stream().mapToObj(index -> expected.get(index).name()).filter(name -> !later.hasSegment(name));
        return Stream.concat(others().stream(), dropped);
    }
}
