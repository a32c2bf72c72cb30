package io.barnabas.metadata.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateUsage;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One shard of 64, on a node with a heap of 4 MB. */
class ShardBudgetTest implements Shard.Moment {

    private static final UUID TOPIC = new UUID(7, 7);

    private final StateBudget budget = new StateBudget(4 << 20, this::image);
    private final CompletableFuture<Void> marked = new CompletableFuture<>();
    private final Shard shard = new Shard(3, 1, (_, _, _) -> marked, new ShardBudget(budget));
    private long ids;
    private final GroupMachine groups =
            new GroupMachine(() -> GroupSettings.DEFAULT, ShardTest.EMPTY, () -> new UUID(1, ids++));
    private long nowMs = 1_000;

    @Test
    void newGroupsAreRefusedUntilOneIsDeletedAndExistingOnesCarryOn() {
        load();
        assertThat(fill(i -> commit("g" + i))).contains("groups use", "Delete unused groups");
        assertThat(ask(join("new", "m"))).isInstanceOf(GroupResponse.Failed.class);

        assertThat(ask(commit("g0"))).isInstanceOf(GroupResponse.OffsetsChanged.class);
        assertThat(ask(join("g1", "m"))).isNotInstanceOf(GroupResponse.Failed.class);
        pass(2_000);
        assertThat(usage(StateLimit.GROUPS).isNearLimit()).isTrue();

        assertThat(ask(new GroupRequest.DeleteGroup("g0"))).isInstanceOf(GroupResponse.Done.class);
        pass(2_000);
        assertThat(ask(commit("g0"))).isInstanceOf(GroupResponse.OffsetsChanged.class);
    }

    @Test
    void newMembersAreRefusedAndKnownOnesMayJoinAgain() {
        load();
        assertThat(fill(i -> join("g", "m" + i))).contains("group members use");
        assertThat(ask(join("g", "m0"))).isNotInstanceOf(GroupResponse.Failed.class);
    }

    @Test
    void membersOfExistingGroupsMayUseTheReserve() {
        load();
        assertThat(fill(i -> join("g", "m" + i))).contains("group members use");
        assertThat(usage(StateLimit.MEMBERS).percent()).isBetween(150L, 200L);
    }

    @Test
    void clientsThatOnlyAskForAMemberIdCountUntilTheyTimeOut() {
        load();
        GroupRequest first = new GroupRequest.Join(
                "g",
                "",
                Optional.empty(),
                "c",
                "h",
                10_000,
                10_000,
                "consumer",
                List.of(new GroupRequest.Protocol("range", ByteString.EMPTY)),
                true,
                true);
        assertThat(fill(_ -> first)).contains("group members use");
        pass(2_000);
        assertThat(usage(StateLimit.MEMBERS).isNearLimit()).isTrue();
        pass(10_000);
        assertThat(usage(StateLimit.MEMBERS).bytes()).isZero();
    }

    @Test
    void shareGroupsTakeNoFurtherPartitionsAndKeepTheirOwn() {
        load();
        assertThat(ask(new GroupRequest.MoveShares("q", List.of()))).isInstanceOf(GroupResponse.Done.class);
        assertThat(fill(i -> new GroupRequest.TakeShare("q", TOPIC, "t", i, 1)))
                .contains("partitions of share groups use");
        assertThat(ask(new GroupRequest.TakeShare("q", TOPIC, "t", 0, 2))).isInstanceOf(GroupResponse.ShareTaken.class);
    }

    @Test
    void storedGroupsAboveTheLimitAreLoadedAndServed() {
        for (int i = 0; i < 100; i++) {
            groups.replay(new GroupRecord.ClassicGroupState(
                    "g" + i, "", Optional.empty(), Optional.empty(), 0, 0, List.of()));
        }
        load();
        assertThat(usage(StateLimit.GROUPS).percent()).isGreaterThan(500);
        assertThat(ask(commit("g99"))).isInstanceOf(GroupResponse.OffsetsChanged.class);
        assertThat(ask(commit("new"))).isInstanceOf(GroupResponse.Failed.class);

        shard.lost(GroupError.NOT_COORDINATOR, "moved");
        assertThat(usage(StateLimit.GROUPS).bytes()).isZero();
    }

    @Test
    void newTransactionalIdsAreRefusedUntilOldOnesExpire() {
        load();
        for (int i = 0; i < 100; i++) {
            begin("t" + i);
        }
        assertThat(begin("new"))
                .isInstanceOfSatisfying(
                        TransactionResponse.Failed.class,
                        failed -> assertThat(failed.error()).isEqualTo(GroupError.POLICY_VIOLATION));
        assertThat(begin("t0")).isInstanceOf(TransactionResponse.Identity.class);
        pass(TransactionSettings.DEFAULT.idExpirationMs());
        assertThat(usage(StateLimit.TRANSACTIONAL_IDS).bytes()).isZero();
        assertThat(begin("new")).isInstanceOf(TransactionResponse.Identity.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"groups", "offsets", "partitions"})
    void aTransactionStopsGrowingWhileOrdinaryOnesCarryOn(String parts) {
        load();
        Producer large = ((TransactionResponse.Identity) begin("large")).producer();
        Producer small = ((TransactionResponse.Identity) begin("small")).producer();
        pass(2_000);
        for (int i = 0; i < 4_000; i++) {
            ask(add(parts, "large", large, i));
        }
        assertThat(ask(add(parts, "large", large, 4_000)))
                .isInstanceOfSatisfying(
                        TransactionResponse.Failed.class,
                        failed -> assertThat(failed.message()).contains("open transactions use"));
        assertThat(ask(add(parts, "large", large, 0))).isNotInstanceOf(TransactionResponse.Failed.class);
        assertThat(ask(add(parts, "small", small, 0))).isNotInstanceOf(TransactionResponse.Failed.class);

        ask(new TransactionRequest.End("large", large, true, false));
        ask(new TransactionRequest.End("small", small, true, false));
        marked.complete(null);
        pass(2_000);
        assertThat(usage(StateLimit.OPEN_TRANSACTIONS).bytes()).isZero();
    }

    private static TransactionRequest add(String parts, String id, Producer producer, int number) {
        return switch (parts) {
            case "groups" -> new TransactionRequest.AddGroup(id, producer, "g" + number);
            case "offsets" -> new TransactionRequest.CommitOffsets(id, producer, "g" + number, List.of(), true);
            default ->
                new TransactionRequest.AddPartitions(
                        id, producer, Set.of(new TransactionPartition(TOPIC, number)), false);
        };
    }

    @Test
    void aSubscriptionStopsGrowingAndMayStayOrShrink() {
        load();
        assertThat(fill(i -> join("g", "m", 100 * i))).contains("group members use");
        assertThat(ask(join("g", "m", 4_000))).isNotInstanceOf(GroupResponse.Failed.class);
        assertThat(ask(join("g", "m", 4_000))).isNotInstanceOf(GroupResponse.Failed.class);
        assertThat(ask(join("g", "m", 1))).isNotInstanceOf(GroupResponse.Failed.class);
        assertThat(ask(join("g", "m", 50))).isNotInstanceOf(GroupResponse.Failed.class);
    }

    @Test
    void allKindsTogetherHaveALimitFromWhichMembersAreExempt() {
        load();
        assertThat(ask(commit("g"))).isInstanceOf(GroupResponse.OffsetsChanged.class);
        budget.report(StateLimit.SCHEMAS, 2 << 20);
        assertThat(ask(commit("new")))
                .isInstanceOfSatisfying(
                        GroupResponse.Failed.class,
                        failed -> assertThat(failed.message()).contains("all other entries use"));
        assertThat(ask(join("g", "m"))).isNotInstanceOf(GroupResponse.Failed.class);
    }

    /** Sends requests until one is refused, and returns its message. */
    private String fill(IntFunction<GroupRequest> requests) {
        for (int i = 0; i < 1_000; i++) {
            if (ask(requests.apply(i)) instanceof GroupResponse.Failed failed) {
                assertThat(i).isGreaterThan(1);
                assertThat(failed.error()).isEqualTo(GroupError.POLICY_VIOLATION);
                return failed.message();
            }
        }
        throw new AssertionError("no request was refused");
    }

    private void load() {
        shard.loaded(
                new Shard.Machines(
                        groups,
                        new TransactionMachine(
                                () -> TransactionSettings.DEFAULT,
                                () -> OptionalLong.of(ids++),
                                _ -> true,
                                () -> true)),
                this);
    }

    private void pass(long ms) {
        nowMs += ms;
        shard.tick(this);
    }

    private StateUsage usage(StateLimit kind) {
        return budget.usages().get(kind.ordinal());
    }

    private GroupResponse ask(GroupRequest request) {
        CompletableFuture<GroupResponse> answer = new CompletableFuture<>();
        shard.ask(request, answer, this);
        return await(answer);
    }

    private TransactionResponse begin(String id) {
        return ask(new TransactionRequest.Begin(id, 1_000, Optional.empty()));
    }

    private TransactionResponse ask(TransactionRequest request) {
        CompletableFuture<TransactionResponse> answer = new CompletableFuture<>();
        shard.ask(request, answer, this);
        return await(answer);
    }

    private <R> R await(CompletableFuture<R> answer) {
        while (shard.hasUnsent()) {
            shard.committed(shard.send(Long.MAX_VALUE, true).count());
        }
        return answer.resultNow();
    }

    private static GroupRequest commit(String group) {
        return new GroupRequest.CommitOffsets(
                group,
                "",
                Optional.empty(),
                GroupRequest.NO_GENERATION,
                Optional.empty(),
                List.of(new GroupRequest.OffsetToCommit(TOPIC, "t", 0, 1, -1, "")),
                true);
    }

    private static GroupRequest join(String group, String member) {
        return join(group, member, 1);
    }

    private static GroupRequest join(String group, String member, int topics) {
        return new GroupRequest.ConsumerHeartbeat(
                group,
                member,
                0,
                Optional.empty(),
                Optional.empty(),
                "c",
                "h",
                OptionalInt.of(10_000),
                Optional.of(IntStream.range(0, topics).mapToObj(i -> "t" + i).collect(Collectors.toSet())),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Map.of()));
    }

    @Override
    public boolean isTimeKnown() {
        return true;
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public MetadataImage image() {
        return MetadataImage.EMPTY;
    }

    @Override
    public void later(Shard of, Runnable step) {
        step.run();
    }
}
