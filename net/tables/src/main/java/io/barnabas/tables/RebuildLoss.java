package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Finds what readers would lose if a rebuild replaced their table. */
record RebuildLoss(ConversionContext context, TableVersion rebuilt) {

    /** Counts the rows that the rebuild lacks, or can no longer decode; -1 if that is not known. */
    long rowsOf(@Nullable TableVersion old) {
        try {
            if (old == null || !old.agreesWithLog()) {
                return -1;
            }
            // The bad rows of replaced records are in no table of mode latest.
            long undecoded = old.state().keepsLatest() && !rebuilt.state().keepsLatest()
                    ? 0
                    : rebuilt.state().totals().badRows() - old.state().totals().badRows();
            return Math.max(0, undecoded) + (hasAllOffsetsOf(old.state()) ? 0 : lackingRows(old));
        } catch (IOException | RuntimeException _) {
            // The old table is damaged, which may be the reason for the rebuild.
            return -1;
        }
    }

    private boolean hasAllOffsetsOf(TableState old) {
        TableState state = rebuilt.state();
        return !state.noticesSince(0).contains(Notice.RECORDS_WITHOUT_KEY)
                && old.positions().entrySet().stream()
                        .allMatch(one -> state.positions().get(one.getKey()) instanceof Position position
                                && position.gaps().isEmpty()
                                && (state.keepsLatest() || position.cleanedTo() <= position.firstOffset())
                                && position.firstOffset() <= one.getValue().firstOffset()
                                && position.nextOffset() >= one.getValue().nextOffset());
    }

    private long lackingRows(TableVersion old) throws IOException {
        Predicate<StructLike> isKept = rebuilt.state().keepsLatest() ? this::wasApplied : copied();
        long expiredBeforeMs = rebuilt.state().forgotten().expiredBeforeMs();
        long[] lacking = {0};
        context.filesOf(old).readLive(KafkaColumn.OWN_FIELDS, row -> {
            long timestampMs = KafkaColumn.timestampMs(row);
            lacking[0] += isKept.test(row) || (timestampMs >= 0 && timestampMs < expiredBeforeMs) ? 0 : 1;
        });
        return lacking[0];
    }

    /** In mode latest, a newer record may have replaced the row. */
    private boolean wasApplied(StructLike row) {
        return KafkaColumn.key(row) != null
                && rebuilt.state().positions().get(KafkaColumn.partition(row)) instanceof Position position
                && position.covers(KafkaColumn.offset(row));
    }

    private Predicate<StructLike> copied() throws IOException {
        Map<Integer, Roaring64Bitmap> offsets = new HashMap<>();
        context.filesOf(rebuilt)
                .readLive(
                        KafkaColumn.OWN_FIELDS,
                        row -> offsets.computeIfAbsent(KafkaColumn.partition(row), _ -> new Roaring64Bitmap())
                                .addLong(KafkaColumn.offset(row)));
        return row -> offsets.get(KafkaColumn.partition(row)) instanceof Roaring64Bitmap kept
                && kept.contains(KafkaColumn.offset(row));
    }
}
