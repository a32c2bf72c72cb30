package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.seeds.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Node 1 of three survives. It has the only replica of an application's input, and one of the three of its output. */
class OffsetRewindTest {

    private static final UUID INPUT = new UUID(1, 1);
    private static final UUID OUTPUT = new UUID(2, 2);
    private static final Duration LAG = Duration.ofSeconds(10);
    private static final long START_MS = 1_800_000_000_000L;

    private final History history = new History();

    /** A metadata log, of which the survivor may lack the first entries. */
    private static final class History implements OffsetRewind.Log {

        private final List<MetadataCommand> commands = new ArrayList<>();
        private final List<MetadataImage> images = new ArrayList<>();
        private MetadataImage image = MetadataImage.EMPTY;
        private int firstEntry;
        private int firstImage;

        History() {
            apply(new MetadataCommand.InitClusterAtLevel("cluster", 4));
            for (int node = 1; node <= 3; node++) {
                UUID id = new UUID(0, node);
                apply(new MetadataCommand.RegisterNode("cluster", node, id, List.of(), "m", "p", Optional.empty(), id));
            }
            create(INPUT, "input", 1);
            create(OUTPUT, "output", 2, 3, 1);
        }

        void apply(MetadataCommand command) {
            image = ((Outcome.Changed) MetadataRules.apply(image, command, image.index() + 1)).image();
            commands.add(command);
            images.add(image);
        }

        void create(UUID id, String name, Integer... replicas) {
            apply(new MetadataCommand.CreateTopic(id, name, 0, 0, List.of(List.of(replicas)), Map.of()));
        }

        void setIsr(Integer... nodes) {
            change(MembersChange.Kind.BEGIN, List.of(nodes));
            change(MembersChange.Kind.END, List.of());
        }

        private void change(MembersChange.Kind kind, List<Integer> nodes) {
            long generation = image.partition(OUTPUT, 0).orElseThrow().members().generation();
            apply(new MetadataCommand.ChangeMembers(List.of(new MembersChange(OUTPUT, 0, generation, kind, nodes))));
        }

        void append(List<GroupRecord> records, TransactionRecord... transactions) {
            apply(new MetadataCommand.AppendGroupRecords(
                    List.of(new MetadataCommand.ShardRecords(0, 0, records, List.of(transactions)))));
        }

        void commit(String group, long offset, long second) {
            append(List.of(offset(group, offset, second)));
        }

        void commitInTransaction(long offset, long second, boolean isCommitted) {
            append(List.of(), new TransactionRecord.OffsetPending("t", 7, offset("app", offset, second)));
            append(List.of(), new TransactionRecord.OffsetsDecided("t", 7, "app", isCommitted));
        }

        void purge() {
            firstEntry = commands.size();
        }

        OffsetRewind rewind() {
            return OffsetRewind.of(this, image, Set.of(1), LAG);
        }

        @Override
        public boolean isWhole() {
            return firstEntry == 0;
        }

        @Override
        public void replay(BiConsumer<MetadataCommand, Optional<MetadataImage>> reader) {
            for (int i = firstEntry; i < commands.size(); i++) {
                reader.accept(commands.get(i), i < firstImage ? Optional.empty() : Optional.of(images.get(i)));
            }
        }
    }

    private static CommittedOffset offset(String group, long offset, long second) {
        return new CommittedOffset(
                group, INPUT, "input", 0, offset, 4, "at " + offset, START_MS + 1_000 * second, Optional.empty());
    }

    private static Map<String, Long> offsetsOf(OffsetRewind rewind) {
        Map<String, Long> offsets = new TreeMap<>();
        rewind.changes()
                .forEach(change -> offsets.put(change.to().group(), change.to().offset()));
        return offsets;
    }

    @Test
    void theCommitsOfTheLastThreeLagTimesAreUndone() {
        history.commit("idle", 5, 0);
        history.commit("app", 10, 70);
        history.commit("app", 20, 71);
        history.commit("new", 30, 90);
        history.commit("app", 40, 100);

        OffsetRewind rewind = history.rewind();

        assertThat(offsetsOf(rewind)).isEqualTo(Map.of("app", 10L, "new", 0L));
        assertThat(rewind.changes())
                .contains(new OffsetRewind.Change(40, offset("app", 40, 100).movedTo(10, "at 10")));
        assertThat(rewind.covered()).containsExactly(PartitionIds.of(OUTPUT, 0));
        assertThat(rewind.unknownGroups()).isEmpty();
    }

    @Test
    void nothingIsUndoneWhileEveryPartitionHasItsMajority() {
        history.commit("app", 10, 0);

        assertThat(OffsetRewind.of(history, history.image, Set.of(1, 2), LAG)).isEqualTo(OffsetRewind.NONE);
    }

    @Test
    void offsetsOnTheOnlyTopicThatHasLostRecordsStay() {
        history.append(
                List.of(new CommittedOffset("reader", OUTPUT, "output", 0, 9, 0, "", START_MS, Optional.empty())));

        assertThat(history.rewind().changes()).isEmpty();
    }

    @Test
    void aSurvivorThatLeftTheIsrTakesTheGroupsBackFurther() {
        history.commit("app", 10, 0);
        history.commit("app", 20, 40);
        history.setIsr(2, 3);
        history.commit("app", 30, 600);
        history.commit("app", 40, 700);
        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("app", 10L));

        history.setIsr(1, 2, 3);
        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("app", 30L));
    }

    @Test
    void aPartitionThatNeedsMoreThanTheLimitIsLeftToTheOperator() {
        history.commit("app", 10, 0);
        history.create(new UUID(3, 3), "scratch", 3);
        history.commit("app", 20, 3_000);
        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("app", 0L));

        history.commit("app", 30, 4_000);

        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("app", 20L));
        assertThat(history.rewind().covered()).containsExactly(PartitionIds.of(OUTPUT, 0));
    }

    @Test
    void anAbortedTransactionIsNoEarlierOffset() {
        history.commitInTransaction(10, 0, true);
        history.commitInTransaction(20, 1, false);
        history.commitInTransaction(30, 100, true);

        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("app", 10L));
    }

    @Test
    void aGroupThatWasResetOrDeletedReturnsToWhereItStartedAgain() {
        history.commit("reset", 100, 0);
        history.commit("deleted", 100, 0);
        history.commit("reset", 5, 90);
        history.append(List.of(new GroupRecord.GroupRemoved("deleted")));
        history.commit("reset", 50, 100);
        history.commit("deleted", 50, 100);

        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("reset", 5L, "deleted", 0L));
    }

    @Test
    void groupsWithoutAKnownEarlierPositionAreNamed() {
        history.commit("rare", 5, 0);
        history.purge();
        history.commit("app", 10, 50);
        assertThat(history.rewind()).isEqualTo(OffsetRewind.NONE);

        history.commit("rare", 6, 90);
        history.append(List.of(new GroupRecord.ShareProgress("queue", "input", 0, 8, List.of())));
        history.commit("app", 20, 100);

        assertThat(offsetsOf(history.rewind())).isEqualTo(Map.of("app", 10L));
        assertThat(history.rewind().unknownGroups()).containsExactly("queue", "rare");
    }

    @Test
    void aRepeatedRecoveryCountsOnTheRewindOnlyWithTheSameSurvivors() {
        history.commit("app", 10, 0);
        long index = QuorumRecoveryRules.SKIPPED_INDEXES;
        Map<Integer, String> both = Map.of(1, "a", 4, "d");
        MetadataImage first = QuorumRecoveryRules.withRewind(
                QuorumRecoveryRules.recover(history.image, 1, both, Map.of(), index, 1), history.rewind());

        assertThat(RecoveryState.of(QuorumRecoveryRules.recover(first, 1, both, Map.of(), 2 * index, 1))
                        .progress()
                        .covered())
                .isEqualTo(Map.of(OUTPUT, Set.of(0)));
        assertThat(RecoveryState.of(QuorumRecoveryRules.recover(first, 1, Map.of(1, "a"), Map.of(), 2 * index, 1))
                        .progress()
                        .covered())
                .isEmpty();
    }

    @Test
    void aRepeatedRecoveryStillNamesTheGroupsThatWereNotRewound() {
        history.append(List.of(new GroupRecord.ShareProgress("queue", "input", 0, 8, List.of())));
        long index = QuorumRecoveryRules.SKIPPED_INDEXES;
        Map<Integer, String> survivor = Map.of(1, "a");
        MetadataImage first = QuorumRecoveryRules.withRewind(
                QuorumRecoveryRules.recover(history.image, 1, survivor, Map.of(), index, 1), history.rewind());

        MetadataImage second = QuorumRecoveryRules.withRewind(
                QuorumRecoveryRules.recover(first, 1, survivor, Map.of(), 2 * index, 1), OffsetRewind.NONE);
        assertThat(RecoveryState.of(second).progress().notRewound()).contains("queue");
    }

    @Test
    void noGroupSkipsInputWithoutAWarning() throws Exception {
        int[] checked = {0};
        Seeds.run("rewinding", 500, random -> checked[0] += checkRandomHistory(random));
        assertThat(Seeds.isReplay() || checked[0] > 100).isTrue();
    }

    /** Each group commits the second at which it has written its last output. Returns the number of groups that were checked. */
    private static int checkRandomHistory(SplittableRandom random) {
        History history = new History();
        Map<String, Long> committed = new TreeMap<>();
        long skewSeconds = random.nextLong(-10, 11);
        long second = 100;
        long inSyncUntil = second;
        boolean isInSync = true;
        for (int step = random.nextInt(1, 80); step > 0; step--) {
            second += random.nextInt(random.nextInt(20) == 0 ? 2_000 : 15);
            inSyncUntil = isInSync ? second : inSyncUntil;
            if (random.nextInt(12) == 0) {
                isInSync = !isInSync;
                history.setIsr(isInSync ? new Integer[] {1, 2, 3} : new Integer[] {2, 3});
                inSyncUntil = second;
            } else {
                int group = random.nextInt(3);
                history.commit("group " + group, second, second + (group == 0 ? skewSeconds : 0));
                committed.put("group " + group, second);
            }
        }
        history.firstEntry = random.nextBoolean() ? 0 : random.nextInt(history.commands.size());
        history.firstImage = history.isWhole() ? 0 : random.nextInt(history.commands.size());

        OffsetRewind rewind = history.rewind();

        if (rewind.covered().isEmpty()) {
            assertThat(rewind.changes()).isEmpty();
            return 0;
        }
        committed.putAll(offsetsOf(rewind));
        committed.keySet().removeAll(rewind.unknownGroups());
        long surviving = inSyncUntil - LAG.toSeconds();
        assertThat(committed.values()).allMatch(offset -> offset <= surviving);
        return committed.size();
    }
}
