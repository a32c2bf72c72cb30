package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.GroupLog.Entry;
import io.barnabas.metadata.GroupLog.Key;
import io.barnabas.metadata.GroupLog.Kind;
import io.barnabas.metadata.rules.MetadataCommand.ShardRecords;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.RandomRecords;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupLogTest {

    private static final int PARTITIONS = 3;
    private static final List<String> GROUPS = List.of("", "a", "aa", "a\0", "Größe", "polygenelubricants", "日本");

    @TempDir
    Path directory;

    private final AtomicLong nowMs = new AtomicLong(1_000_000_000_000L);
    private final GroupStore store = new GroupStore(nowMs::get);
    private int checkpoints;

    @BeforeEach
    void open() throws IOException {
        store.restore(directory.resolve("live"), Optional.empty());
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aReaderThatChangesNodesEndsWithTheContentOfTheStore() throws Exception {
        Seeds.run("group log", 1, random -> {
            RandomRecords draw = new RandomRecords(random);
            store.restore(directory.resolve("live"), Optional.empty());
            try (GroupStore other = new GroupStore(nowMs::get)) {
                other.restore(directory.resolve("other"), Optional.empty());
                Reader reader = new Reader();
                for (int step = 0; step < 300; step++) {
                    List<ShardRecords> command = new ArrayList<>();
                    for (int i = random.nextInt(4); i >= 0; i--) {
                        command.add(shard(draw.next(GROUPS.get(random.nextInt(GROUPS.size())))));
                    }
                    store.apply(command);
                    other.apply(command);
                    if (step == 50) {
                        store.number(PARTITIONS);
                        other.number(PARTITIONS);
                    }
                    if (step % 100 == 75) {
                        other.restore(directory.resolve("other"), checkpoint());
                    }
                    if (step >= 50 && random.nextInt(8) == 0) {
                        reader.catchUp(random.nextBoolean() ? store : other);
                        assertThat(Set.copyOf(reader.values.values())).isEqualTo(content());
                        assertThat(described(entries(other))).isEqualTo(described(entries(store)));
                    }
                }
            }
        });
    }

    @Test
    void recordsOfAnEarlierReleaseAreNumberedInStepsWhileGroupsGoOn() throws Exception {
        int count = GroupLogWriter.NUMBERED_AT_ONCE + 10;
        apply(IntStream.range(0, count).mapToObj(p -> offset("a", p, 1)).toArray(GroupRecord[]::new));
        assertThat(store.log().isComplete()).isFalse();

        store.number(PARTITIONS);
        assertThat(store.log().isComplete()).isFalse();
        assertThatThrownBy(() -> entries(store)).isInstanceOf(UncheckedIOException.class);
        apply(offset("a", 0, 2), offset("a", count - 1, 2), new GroupRecord.OffsetRemoved("a", "t", count - 2));
        store.restore(directory.resolve("live"), checkpoint());
        store.number(PARTITIONS);

        assertThat(store.log().isComplete()).isTrue();
        Reader reader = new Reader();
        reader.catchUp(store);
        assertThat(Set.copyOf(reader.values.values())).hasSize(count - 1).isEqualTo(content());
    }

    @Test
    void offsetsOfATransactionAppearOnlyWhenItCommits() throws Exception {
        store.number(PARTITIONS);
        transact(new TransactionRecord.OffsetPending("kept", 1, offset("a", 0, 10)));
        transact(new TransactionRecord.OffsetPending("aborted", 2, offset("a", 1, 20)));
        transact(new TransactionRecord.OffsetsDecided("aborted", 2, "a", false));
        assertThat(entries(store)).isEmpty();

        transact(new TransactionRecord.OffsetsDecided("kept", 1, "a", true));
        assertThat(entries(store)).extracting(Entry::value).containsExactly(Optional.of(offset("a", 0, 10)));
    }

    @Test
    void aTransactionReplacesABufferedOffset() throws Exception {
        store.number(PARTITIONS);
        transact(new TransactionRecord.OffsetPending("id", 1, offset("a", 0, 10)));
        apply(offset("a", 0, 5));

        transact(new TransactionRecord.OffsetsDecided("id", 1, "a", true));

        assertThat(store.offset("a", "t", 0)).contains(offset("a", 0, 10));
        assertThat(entries(store)).extracting(Entry::value).containsExactly(Optional.of(offset("a", 0, 10)));
    }

    @Test
    void tombstonesExpireExceptTheLastEntryOfAPartition() throws Exception {
        store.number(PARTITIONS);
        apply(offset("a", 0, 1), offset("a", 1, 1), new GroupRecord.GroupRemoved("a"));
        nowMs.addAndGet(GroupLogWriter.TOMBSTONE_RETENTION.toMillis());
        store.restore(directory.resolve("live"), checkpoint());
        assertThat(entries(store)).extracting(Entry::offset).containsExactly(2L, 3L);

        nowMs.incrementAndGet();
        checkpoint();
        assertThat(entries(store)).singleElement().satisfies(last -> {
            assertThat(last.offset()).isEqualTo(3);
            assertThat(last.key()).isEqualTo(new Key(Kind.OFFSET, "a", "t", 1));
            assertThat(last.value()).isEmpty();
        });

        apply(offset("a", 2, 1));
        assertThat(entries(store)).extracting(Entry::offset).containsExactly(4L);
    }

    @Test
    void aReaderOfLostEntriesGetsTheRecoveredValuesAgain() throws Exception {
        store.number(PARTITIONS);
        apply(offset("a", 0, 1));
        Optional<Path> survivor = checkpoint();
        apply(offset("a", 0, 2), offset("a", 0, 3));
        Reader reader = new Reader();
        reader.catchUp(store);

        store.restore(directory.resolve("live"), survivor);
        GroupLog.End behind = store.log().end(OffsetsTopic.partitionOf("a", PARTITIONS));
        assertThat(List.of(behind.offset(), behind.knownOffset())).containsExactly(1L, 3L);
        store.skipLostEntries();
        store.restore(directory.resolve("live"), checkpoint());
        assertThat(store.log().isComplete()).isFalse();
        store.number(PARTITIONS);

        reader.catchUp(store);
        assertThat(reader.values.values()).containsExactly(offset("a", 0, 1));
    }

    @Test
    void theTailLeavesOutWhatExceedsItsMemory() throws Exception {
        store.number(PARTITIONS);
        AtomicLong changes = new AtomicLong();
        try (GroupLog.Tail tail = store.log().follow(1, changes::incrementAndGet)) {
            apply(offset("a", 0, 1), offset("a", 1, 1));
            assertThat(tail.take()).extracting(Entry::offset).containsExactly(0L);
            apply(offset("a", 0, 2));
            assertThat(tail.take()).extracting(Entry::offset).containsExactly(2L);
        }
        apply(offset("a", 0, 3));
        assertThat(changes).hasValue(2);
    }

    /** Keeps the newest value of each key, and its position in each partition. */
    private static final class Reader {

        final Map<Key, GroupRecord> values = new HashMap<>();
        final long[] positions = new long[PARTITIONS];

        void catchUp(GroupStore from) {
            for (Entry entry : entries(from)) {
                assertThat(entry.partition())
                        .isEqualTo(OffsetsTopic.partitionOf(entry.key().group(), PARTITIONS));
                if (entry.offset() >= positions[entry.partition()]) {
                    positions[entry.partition()] = entry.offset() + 1;
                    values.compute(entry.key(), (key, old) -> entry.value().orElse(null));
                }
            }
            for (int partition = 0; partition < PARTITIONS; partition++) {
                assertThat(positions[partition])
                        .isEqualTo(from.log().end(partition).offset());
            }
        }
    }

    /** Scans each partition by itself, so that the groups of the others have to be skipped. */
    private static List<Entry> entries(GroupStore of) {
        List<Entry> entries = new ArrayList<>();
        IntStream.range(0, PARTITIONS).forEach(one -> of.log().scan(partition -> partition == one, entries::add));
        entries.sort(Comparator.comparingInt(Entry::partition).thenComparingLong(Entry::offset));
        return entries;
    }

    private static List<List<Object>> described(List<Entry> entries) {
        return entries.stream()
                .map(entry -> List.<Object>of(entry.partition(), entry.offset(), entry.key(), entry.value()))
                .toList();
    }

    /** The records that coordinators read, of the kinds that the log has. */
    private Set<GroupRecord> content() {
        Set<GroupRecord> content = new HashSet<>();
        GROUPS.forEach(group -> content.addAll(store.offsets(group)));
        GROUPS.forEach(group -> store.scan(GroupShards.of(group), content::add));
        content.removeIf(record -> record instanceof GroupRecord.OfShareGroup
                || record instanceof GroupRecord.OfStreamsGroup
                || record instanceof GroupRecord.ResolvedRegex);
        return content;
    }

    private Optional<Path> checkpoint() throws IOException {
        Path target = directory.resolve("checkpoint-" + checkpoints++);
        store.checkpoint(target);
        return Optional.of(target);
    }

    private void apply(GroupRecord... records) throws IOException {
        store.apply(List.of(new ShardRecords(0, 0, List.of(records))));
    }

    private void transact(TransactionRecord record) throws IOException {
        store.apply(List.of(new ShardRecords(0, 0, List.of(), List.of(record))));
    }

    private static ShardRecords shard(GroupRecord record) {
        return new ShardRecords(GroupShards.of(record.group()), 0, List.of(record));
    }

    private static GroupRecord.CommittedOffset offset(String group, int partition, long offset) {
        return new GroupRecord.CommittedOffset(
                group, new UUID(1, 2), "t", partition, offset, 3, "", 1_000, Optional.empty());
    }
}
