package io.barnabas.net.feature.verify.rules;

import io.barnabas.log.rules.DigestPage;
import io.barnabas.log.rules.DigestPage.Fingerprint;
import io.barnabas.log.rules.DigestPage.Preview;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.common.record.BytesText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the replicas of a partition give a consumer the same result, while they are written, compacted and trimmed.
 *
 * <ol>
 *   <li>Compare the digests up to the last stable offset. Two different records at one offset are a difference. A record that
 *       only some replicas have makes its key a suspect.
 *   <li>Find the last value of each suspect on each replica.
 *   <li>Clear the suspects that were written since the comparison began: compaction may have removed their values.
 *   <li>Check that the remaining values still exist. Compaction removes a key's records oldest first, so no later record was
 *       removed before it could be read. The value is therefore current, and every replica must have it as its last.
 * </ol>
 *
 * <p>These steps are repeated if the suspects do not fit into memory. Without suspects, each replica is read once. The steps do
 * not depend on {@code cleanup.policy}, which may have been different before.
 *
 * <p>A comparison that takes longer than {@code delete.retention.ms} may read a value on a replica, and then miss its tombstone. It
 * does not report that replica as different because of this, but it may overlook a replica that never had the tombstone.
 */
public final class ReplicaComparison {
    private static final int MAX_EXAMPLES = 10;
    private static final long NO_VALUE = -1;

    private final ComparedReplicas replicas;
    private final int maxSuspects;

    /** For each of the first differences, the offset of the record to show by node. */
    private final List<Map<Integer, Long>> examples = new ArrayList<>();

    private long differingKeys;
    private long differingRecords;
    private long gaps;

    /** The access to the replicas. An unchecked exception ends the comparison. */
    public interface Source {
        /** @throws IOException when the replica cannot be read; the message is a clause about it */
        DigestPage read(int node, DigestPage.Query query) throws IOException;

        /** Gives the replicas a moment to catch up. */
        void pause();

        /** Takes the number of offsets that the present pass has read, and will read. */
        default void progress(long done, long total) {}
    }

    private ReplicaComparison(List<ReplicaName> names, Source source, long memoryBytes) {
        this.replicas = new ComparedReplicas(names, source);
        // A suspect takes two copies of its hash, and an offset for each replica.
        this.maxSuspects = Math.clamp(memoryBytes / Long.BYTES / (names.size() + 2), 2, 1 << 30);
    }

    /** @param memoryBytes the limit on the memory for keys */
    public static Verification run(List<ReplicaName> names, Source source, long memoryBytes) {
        return new ReplicaComparison(names, source, memoryBytes).compare();
    }

    private Verification compare() {
        long end = replicas.awaitStableOffset();
        for (long above = Fingerprint.NONE; above < Long.MAX_VALUE; ) {
            SuspectKeys suspects = new SuspectKeys(above, maxSuspects);
            boolean isFirstRound = above == Fingerprint.NONE;
            replicas.scan(0, end, true, (offset, records) -> compareAt(offset, records, suspects, isFirstRound));
            long[] keys = suspects.sorted();
            if (keys.length > 0) {
                new LastValues(keys).compare(end);
            }
            above = suspects.upTo();
        }
        List<Verification.Example> shown =
                examples.stream().flatMap(this::describe).toList();
        return new Verification(
                replicas.results(),
                Math.min(replicas.startOffset(), end),
                end,
                differingKeys,
                differingRecords,
                replicas.isCompacted() ? 0 : gaps,
                shown);
    }

    private void compareAt(long offset, Map<Integer, Fingerprint> records, SuspectKeys suspects, boolean counts) {
        Fingerprint any = records.values().iterator().next();
        if (records.values().stream().allMatch(any::equals)) {
            if (records.size() < replicas.active().size() && !any.isAborted()) {
                suspects.add(any.key());
                gaps += counts ? 1 : 0;
            }
        } else if (counts) {
            differingRecords++;
            IntToLongFunction content = node -> Optional.ofNullable(records.get(node))
                    .map(Fingerprint::content)
                    .orElse(Fingerprint.NONE);
            records.keySet().forEach(node -> markUnequal(node, content));
            addExample(_ -> offset);
        }
    }

    /** Notes that a replica differs from those with another value; returns whether there is any. */
    private boolean markUnequal(int node, IntToLongFunction value) {
        List<Integer> others = replicas.active().stream()
                .filter(other -> value.applyAsLong(other) != value.applyAsLong(node))
                .toList();
        others.forEach(other -> replicas.differ(node, other));
        return !others.isEmpty();
    }

    private void addExample(IntToLongFunction offset) {
        if (examples.size() < MAX_EXAMPLES) {
            Map<Integer, Long> offsets = new TreeMap<>();
            replicas.active().forEach(node -> offsets.put(node, offset.applyAsLong(node)));
            examples.add(offsets);
        }
    }

    /** The offset of the last value of each suspect on each replica. */
    private final class LastValues {
        private final long[] keys;
        private final Map<Integer, long[]> offsets = new HashMap<>();
        private final BitSet differing = new BitSet();

        private interface Visitor {
            void visit(int node, int suspect, Fingerprint record);
        }

        LastValues(long[] keys) {
            this.keys = keys;
        }

        private long[] on(int node) {
            return offsets.computeIfAbsent(node, _ -> {
                long[] none = new long[keys.length];
                Arrays.fill(none, NO_VALUE);
                return none;
            });
        }

        void compare(long end) {
            scan(0, end, (node, suspect, record) -> on(node)[suspect] = record.hasValue() ? record.offset() : NO_VALUE);
            if (unequalOffsets().getCount() == 0) {
                return;
            }
            scan(
                    end,
                    replicas.awaitStableOffset(),
                    (_, suspect, _) -> offsets.values().forEach(last -> last[suspect] = NO_VALUE));
            LongSummaryStatistics left = unequalOffsets();
            if (left.getCount() > 0) {
                scan(left.getMin(), left.getMax() + 1, this::confirm);
            }
        }

        private LongSummaryStatistics unequalOffsets() {
            List<long[]> all = replicas.active().stream().map(this::on).toList();
            return IntStream.range(0, keys.length)
                    .filter(suspect -> all.stream().anyMatch(last -> last[suspect] != all.getFirst()[suspect]))
                    .boxed()
                    .flatMapToLong(suspect -> all.stream().mapToLong(last -> last[suspect]))
                    .filter(offset -> offset != NO_VALUE)
                    .summaryStatistics();
        }

        private void confirm(int node, int suspect, Fingerprint record) {
            IntToLongFunction last = other -> on(other)[suspect];
            if (record.offset() == on(node)[suspect] && markUnequal(node, last) && !differing.get(suspect)) {
                differing.set(suspect);
                differingKeys++;
                addExample(last);
            }
        }

        private void scan(long from, long to, Visitor visitor) {
            replicas.scan(
                    from,
                    to,
                    false,
                    (_, records) -> records.forEach((node, record) -> {
                        int suspect = Arrays.binarySearch(keys, record.key());
                        if (suspect >= 0) {
                            visitor.visit(node, suspect, record);
                        }
                    }));
        }
    }

    private Stream<Verification.Example> describe(Map<Integer, Long> offsets) {
        Map<Integer, Preview> previews = new TreeMap<>();
        offsets.forEach((node, offset) -> {
            if (offset != NO_VALUE && replicas.active().contains(node)) {
                replicas.preview(node, offset).ifPresent(preview -> previews.put(node, preview));
            }
        });
        String key = previews.values().stream()
                .findFirst()
                .map(preview -> text(preview.key()))
                .orElse(null);
        return offsets.keySet().stream().filter(replicas.active()::contains).map(node -> {
            Preview preview = previews.get(node);
            return preview == null
                    ? new Verification.Example(key, node, null, null)
                    : new Verification.Example(text(preview.key()), node, offsets.get(node), text(preview.value()));
        });
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : BytesText.ofKeyInTable(Utils.toArray(bytes));
    }
}
