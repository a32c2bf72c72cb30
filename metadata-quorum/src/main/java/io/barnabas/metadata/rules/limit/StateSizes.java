package io.barnabas.metadata.rules.limit;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The bytes that each kind of state uses or has reserved, and the decision whether it may grow. */
public final class StateSizes {

    private static final int RESERVE_PERCENT = 5;
    private static final long ORDINARY_CONTENT_BYTES = 8 << 10;

    private long heapBytes;
    private final long[] used = new long[StateLimit.values().length];
    private final long[] reserved = new long[used.length];

    public StateSizes(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /**
     * Returns the growth for which an existing entry needs room when its content changes. Content of an ordinary size needs none,
     * so that existing clients carry on above a limit.
     */
    public static long growth(long bytesBefore, long bytesAfter) {
        return bytesAfter <= ORDINARY_CONTENT_BYTES ? 0 : Math.max(0, bytesAfter - bytesBefore);
    }

    /** Takes the limits from another size of the heap. */
    public void resize(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    public void set(StateLimit kind, long bytes) {
        used[kind.ordinal()] = bytes;
    }

    public void reserve(StateLimit kind, long bytes) {
        reserved[kind.ordinal()] += bytes;
    }

    /** Counts reserved bytes as used. */
    public void use(StateLimit kind, long bytes) {
        reserved[kind.ordinal()] -= bytes;
        used[kind.ordinal()] += bytes;
    }

    /**
     * Returns the limit that a growth would exceed. A request that adds nothing exceeds none. Members and open transactions are exempt from the limit
     * for all kinds, so that existing clients carry on.
     *
     * @param isEssential whether existing clients need the entry, so that it may use a reserve above the limits
     */
    public Optional<StateUsage> exceeded(StateLimit kind, long growth, boolean isEssential) {
        long reserve = isEssential ? heapBytes * RESERVE_PERCENT / 100 : 0;
        return (kind == StateLimit.MEMBERS || kind == StateLimit.OPEN_TRANSACTIONS
                        ? List.of(kind)
                        : List.of(kind, StateLimit.ALL))
                .stream()
                        .map(this::usage)
                        .filter(usage -> growth > 0 && usage.bytes() + growth > usage.limitBytes() + reserve)
                        .findFirst();
    }

    public List<StateUsage> usages() {
        return Arrays.stream(StateLimit.values()).map(this::usage).toList();
    }

    private StateUsage usage(StateLimit kind) {
        long bytes = kind == StateLimit.ALL
                ? Arrays.stream(used).sum() + Arrays.stream(reserved).sum()
                : used[kind.ordinal()] + reserved[kind.ordinal()];
        return new StateUsage(kind, bytes, kind.bytes(heapBytes));
    }
}
