package io.barnabas.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.AppendGroupRecords;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The real proposer, shards and rules, over a network that delays, repeats and loses proposals. */
class ProposerTest {

    private static final int SHARDS = 3;
    private static final int COMMITS = 200;
    private static final long MS = 1_000_000;

    @Test
    void noCommitOverwritesALaterOneAndEachIsAnswered() throws Exception {
        Seeds.run("proposer", 100, random -> new World(random, true, true).run());
    }

    @Test
    void withoutNumbersARepeatedProposalOverwritesALaterOne() {
        assertThat(IntStream.range(0, 20))
                .anyMatch(seed -> new World(new SplittableRandom(seed), false, true).overwrites());
    }

    @Test
    void proposalsThatOnlyOvertakeEachOtherFailNoCommit() throws Exception {
        Seeds.run("overtaking", 50, random -> {
            World world = new World(random, true, false);
            world.run();
            assertThat(world.answers).allMatch(answer -> answer.join() instanceof GroupResponse.OffsetsChanged);
        });
    }

    @Test
    void proposalsOverlapUpToALimitAndOnlyWithNumbers() {
        assertThat(inFlightWithoutAnswers(true)).isEqualTo(Linger.MAX_IN_FLIGHT);
        assertThat(inFlightWithoutAnswers(false)).isEqualTo(1);
    }

    private static int inFlightWithoutAnswers(boolean numbers) {
        World world = new World(new SplittableRandom(1), numbers, false);
        for (int i = 0; i < COMMITS; i++) {
            world.nowNs += Linger.MIN_OVERLAP_NS;
            world.commit();
        }
        return world.events.size();
    }

    private static final class World implements Proposer.Owner, Shard.Moment {

        final List<Runnable> events = new ArrayList<>();
        final List<CompletableFuture<GroupResponse>> answers = new ArrayList<>();
        long nowNs;

        private final SplittableRandom random;
        private final boolean numbers;
        private final boolean hasFaults;
        private final Proposer proposer = new Proposer(this);
        private final Shard[] shards = new Shard[SHARDS];
        private final long[] stored = new long[SHARDS];
        private MetadataImage image = MetadataImage.EMPTY;
        private long index;
        private boolean isOverwritten;

        World(SplittableRandom random, boolean numbers, boolean hasFaults) {
            this.random = random;
            this.numbers = numbers;
            this.hasFaults = hasFaults;
            IntStream.range(0, SHARDS).forEach(this::load);
        }

        void run() {
            assertThat(overwrites()).as("an offset went back").isFalse();
            assertThat(answers).allMatch(CompletableFuture::isDone);
            // A failed check of a confirmation fails its future.
            answers.forEach(CompletableFuture::join);
        }

        boolean overwrites() {
            while (answers.size() < COMMITS || !events.isEmpty()) {
                nowNs += random.nextLong(3 * MS);
                if (answers.size() < COMMITS && (events.isEmpty() || random.nextInt(3) == 0)) {
                    commit();
                } else {
                    events.remove(random.nextInt(events.size())).run();
                }
            }
            return isOverwritten;
        }

        void commit() {
            Shard shard = shards[random.nextInt(SHARDS)];
            long offset = answers.size() + 1;
            CompletableFuture<GroupResponse> answer = new CompletableFuture<>();
            answers.add(answer.thenApply(response -> {
                if (response instanceof GroupResponse.OffsetsChanged) {
                    assertThat(stored[shard.number()]).isGreaterThanOrEqualTo(offset);
                }
                return response;
            }));
            var offsets = List.of(new GroupRequest.OffsetToCommit(new UUID(7, 7), "topic", 0, offset, -1, ""));
            shard.ask(
                    new GroupRequest.CommitOffsets("g", "", Optional.empty(), -1, Optional.empty(), offsets, true),
                    answer,
                    this);
            proposer.changed(shard);
            proposer.propose();
        }

        /** Gives a shard a new epoch, as the quorum would at the coordinator's request. */
        private void load(int number) {
            image = image.withCoordinators(image.coordinators().with(number, new Coordinator(1, ++index)));
            shards[number] = new Shard(
                    number,
                    index,
                    (_, _, _) -> new CompletableFuture<>(),
                    new ShardBudget(new StateBudget(1L << 30, () -> MetadataImage.EMPTY)));
            shards[number].loaded(
                    new Shard.Machines(
                            new GroupMachine(() -> GroupSettings.DEFAULT, new ShardTest.Store(), UUID::randomUUID),
                            new TransactionMachine(
                                    () -> TransactionSettings.DEFAULT, OptionalLong::empty, _ -> true, () -> true)),
                    this);
        }

        @Override
        public CompletableFuture<CommandResult> append(AppendGroupRecords command) {
            CompletableFuture<CommandResult> reply = new CompletableFuture<>();
            int fault = hasFaults ? random.nextInt(20) : -1;
            if (fault == 0) {
                events.add(() -> reply.completeExceptionally(new TimeoutException()));
            }
            // Proposals only overlap on a slow link.
            long dueNs = nowNs + 40 * MS;
            for (int copies = fault == 1 || fault == 2 ? 2 : 1; copies > 0; copies--) {
                events.add(() -> {
                    CommandResult result = apply(command);
                    events.add(() -> {
                        nowNs = Math.max(nowNs, dueNs);
                        reply.complete(result);
                    });
                });
            }
            return reply;
        }

        private CommandResult apply(AppendGroupRecords command) {
            return switch (MetadataRules.apply(image, command, ++index)) {
                case Outcome.Refused refused -> new CommandResult.Refused(refused.reason(), refused.message());
                case Outcome.Changed changed -> {
                    image = changed.image();
                    List<Integer> refused = ((CommandReply.GroupRecordsAppended) changed.reply()).refusedShards();
                    command.shards().stream()
                            .filter(records -> !refused.contains(records.shard()))
                            .forEach(this::store);
                    yield new CommandResult.Accepted(changed.reply(), index);
                }
            };
        }

        private void store(MetadataCommand.ShardRecords records) {
            for (GroupRecord record : records.records()) {
                if (record instanceof GroupRecord.CommittedOffset offset) {
                    isOverwritten |= offset.offset() < stored[records.shard()];
                    stored[records.shard()] = offset.offset();
                }
            }
        }

        @Override
        public void committed(Shard shard, int records) {
            shard.committed(records);
        }

        @Override
        public void failed(Set<Shard> failed) {
            for (Shard shard : failed) {
                if (!shard.isLost()) {
                    shard.lost(GroupError.COORDINATOR_NOT_AVAILABLE, "renewed");
                    proposer.changed(shard);
                    load(shard.number());
                }
            }
        }

        @Override
        public void run(Runnable task) {
            task.run();
        }

        @Override
        public Future<?> schedule(Runnable task, long delayNs) {
            CompletableFuture<Void> timer = new CompletableFuture<>();
            long dueNs = nowNs + delayNs;
            events.add(() -> {
                if (timer.complete(null)) {
                    nowNs = Math.max(nowNs, dueNs);
                    task.run();
                }
            });
            return timer;
        }

        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public boolean numbersProposals() {
            return numbers;
        }

        @Override
        public long nowMs() {
            return nowNs / MS;
        }

        @Override
        public boolean isTimeKnown() {
            return true;
        }

        @Override
        public MetadataImage image() {
            return image;
        }

        @Override
        public void later(Shard shard, Runnable step) {
            events.add(step);
        }
    }
}
