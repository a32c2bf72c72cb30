package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand.AppendGroupRecords;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.seeds.HeapSize;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfirmedRecordsTest {

    /** The store sorts these by their length first. */
    private static final List<String> TOPICS = List.of("b", "aa", "c");

    @TempDir
    Path directory;

    private final GroupStore late = new GroupStore();
    private final GroupStore current = new GroupStore();
    private final List<AppendGroupRecords> log = new ArrayList<>();
    private int applied = -1;
    private final ConfirmedRecords confirmed = new ConfirmedRecords(late, () -> applied);

    @BeforeEach
    void open() throws IOException {
        late.restore(directory.resolve("late"), Optional.empty());
        current.restore(directory.resolve("current"), Optional.empty());
    }

    @AfterEach
    void close() {
        late.close();
        current.close();
    }

    @Test
    void theSmallestPositionsTakeNoMoreHeapThanTheLimit() {
        ConfirmedRecords kept = new ConfirmedRecords(late, () -> -1);
        long before = HeapSize.of(kept);
        int index = 0;
        while (kept.keep(index, command(offset("g" + index, "t" + index, 0, 1, "")))) {
            index++;
        }

        assertThat(HeapSize.of(kept) - before).isBetween(ConfirmedRecords.MAX_BYTES / 2, ConfirmedRecords.MAX_BYTES);
    }

    @Test
    void readsAreThoseOfAStoreThatHasAppliedAllThatIsConfirmed() throws Exception {
        Seeds.run("confirmed records", 5, random -> {
            List<String> groups = List.of("a" + log.size(), "b" + log.size());
            for (int step = 0; step < 150; step++) {
                String group = groups.get(random.nextInt(2));
                AppendGroupRecords command = command(record(group, random), record(group, random));
                log.add(command);
                current.apply(command.shards());
                if (!ConfirmedRecords.canKeep(command) || !confirmed.keep(log.size() - 1, command)) {
                    applyUpTo(log.size() - 1);
                } else if (random.nextInt(3) == 0) {
                    applyUpTo(random.nextInt(applied, log.size()));
                }

                String topic = TOPICS.get(random.nextInt(TOPICS.size()));
                assertThat(confirmed.offsets(group)).isEqualTo(current.offsets(group));
                assertThat(confirmed.progress(group)).isEqualTo(current.progress(group));
                assertThat(confirmed.offset(group, topic, 1)).isEqualTo(current.offset(group, topic, 1));
                assertThat(confirmed.progress(group, topic, 1)).isEqualTo(current.progress(group, topic, 1));
                assertThat(confirmed.groupsWithPositions(GroupShards.of(group)))
                        .isEqualTo(current.groupsWithPositions(GroupShards.of(group)));
            }
        });
    }

    @Test
    void aNodeThatDoesNotApplyKeepsALimitedAmount() throws IOException {
        int metadataBytes = 4_000;
        do {
            log.add(command(offset("group", "b", log.size(), 1, "m".repeat(metadataBytes))));
        } while (confirmed.keep(log.size() - 1, log.getLast()) && log.size() < 10_000);

        assertThat((long) log.size() * metadataBytes)
                .isBetween(ConfirmedRecords.MAX_BYTES / 2, ConfirmedRecords.MAX_BYTES);
        applyUpTo(1);
        assertThat(confirmed.keep(log.size() - 1, log.getLast())).isTrue();
    }

    @Test
    void theOffsetsOfATransactionAreConfirmedOnlyWhenTheyAreApplied() {
        assertThat(canKeep(new TransactionRecord.GroupAdded("id", "group"))).isTrue();
        assertThat(canKeep(new TransactionRecord.OffsetPending("id", 1, offset("group", "b", 0, 1, ""))))
                .isFalse();
        assertThat(canKeep(new TransactionRecord.OffsetsDecided("id", 1, "group", true)))
                .isFalse();
    }

    private static boolean canKeep(TransactionRecord record) {
        return ConfirmedRecords.canKeep(
                new AppendGroupRecords(List.of(new ShardRecords(0, 1, List.of(), List.of(record)))));
    }

    private void applyUpTo(int index) throws IOException {
        for (; applied < index; applied++) {
            late.apply(log.get(applied + 1).shards());
        }
    }

    /** There are few different records, so that one is often equal to an earlier one. */
    private static GroupRecord record(String group, RandomGenerator random) {
        String topic = TOPICS.get(random.nextInt(TOPICS.size()));
        int partition = random.nextInt(2);
        return switch (random.nextInt(40)) {
            case 0 -> new GroupRecord.GroupRemoved(group);
            case 1 -> new GroupRecord.OffsetRemoved(group, topic, partition);
            default ->
                random.nextBoolean()
                        ? offset(group, topic, partition, random.nextInt(3), "")
                        : new GroupRecord.ShareProgress(group, topic, partition, random.nextInt(3), List.of());
        };
    }

    private static GroupRecord.CommittedOffset offset(
            String group, String topic, int partition, long offset, String metadata) {
        return new GroupRecord.CommittedOffset(
                group, new UUID(1, 1), topic, partition, offset, -1, metadata, 0, Optional.empty());
    }

    private static AppendGroupRecords command(GroupRecord... records) {
        return new AppendGroupRecords(
                List.of(new ShardRecords(GroupShards.of(records[0].group()), 1, List.of(records))));
    }
}
