package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.message.share.UnfinishedRecords;
import io.barnabas.net.feature.share.rules.Acknowledgement.Kind;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import io.barnabas.net.feature.share.rules.ShareLedger.Refusal;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of a share group for the records of one partition, one at a time. */
class ShareLedgerTest {

    private static final DeliveryLimits LIMITS = new DeliveryLimits(30_000, 5, 2_000, 0, 0);
    private static final Demand MANY = new Demand(500, false);

    private long nowMs = 1_000;
    private DeliveryLimits limits = LIMITS;
    private ShareLedger ledger = new ShareLedger(100, List.of(), LIMITS);

    @Test
    void nobodyGetsWhatAnotherHolds() {
        assertThat(acquire("a", MANY, batch(100, 109))).containsExactly(new ShareLedger.Acquired(100, 109, 1));
        assertThat(ledger.nextOffset(limits, nowMs)).hasValue(110);
        assertThat(acquire("b", MANY, batch(100, 109), batch(110, 111)))
                .containsExactly(new ShareLedger.Acquired(110, 111, 1));
    }

    @Test
    void releasedAndExpiredRecordsAreDeliveredAgain() {
        acquire("a", MANY, batch(100, 109));
        assertThat(say("a", 100, 104, Kind.RELEASE)).isEmpty();
        assertThat(ledger.nextOffset(limits, nowMs)).hasValue(100);
        assertThat(acquire("b", MANY, batch(100, 109))).containsExactly(new ShareLedger.Acquired(100, 104, 2));
        assertThat(ledger.nextChangeMs(nowMs)).hasValue(nowMs + 30_000);
        nowMs += 30_000;
        assertThat(ledger.expire(limits, nowMs)).isTrue();
        assertThat(acquire("b", MANY, batch(100, 109)))
                .containsExactly(new ShareLedger.Acquired(100, 104, 3), new ShareLedger.Acquired(105, 109, 2));
        assertThat(say("a", 105, 105, Kind.ACCEPT)).contains(Refusal.NOT_HELD);
    }

    @Test
    void aMemberMayAskForMoreTime() {
        acquire("a", MANY, batch(100, 100));
        nowMs += 20_000;
        say("a", 100, 100, Kind.RENEW);
        nowMs += 20_000;
        assertThat(ledger.expire(limits, nowMs)).isFalse();
        assertThat(say("a", 100, 100, Kind.ACCEPT)).isEmpty();
        assertThat(ledger.startOffset()).isEqualTo(101);
    }

    @Test
    void aStuckRecordHoldsUpNoOther() {
        limits = new DeliveryLimits(30_000, 5, 10, 0, 0);
        acquire("stuck", new Demand(1, true), batch(100, 109));
        for (long offset = 101; offset < 5_000; offset++) {
            assertThat(acquire("a", new Demand(1, true), batch(offset, offset))).hasSize(1);
            say("a", offset, offset, Kind.ACCEPT);
        }
        assertThat(ledger.startOffset()).isEqualTo(100);
        assertThat(ledger.known())
                .containsExactly(
                        new ShareLedger.KnownRun(100, 100, 1, false, false),
                        new ShareLedger.KnownRun(101, 4_999, 1, true, false));
    }

    @Test
    void noMoreThanSoManyAreUnfinished() {
        limits = new DeliveryLimits(30_000, 5, 10, 0, 0);
        assertThat(acquire("a", MANY, batch(100, 149))).containsExactly(new ShareLedger.Acquired(100, 109, 1));
        assertThat(ledger.nextOffset(limits, nowMs)).isEmpty();
        say("a", 105, 105, Kind.RELEASE);
        assertThat(ledger.nextOffset(limits, nowMs))
                .as("what comes again is not new")
                .hasValue(105);
        say("a", 100, 101, Kind.ACCEPT);
        assertThat(acquire("b", MANY, batch(100, 149)))
                .containsExactly(new ShareLedger.Acquired(105, 105, 2), new ShareLedger.Acquired(110, 111, 1));
    }

    @Test
    void aRangeEndsWithTheBatchThatReachesTheRequestedLength() {
        assertThat(acquire(
                        "a",
                        new Demand(500, false, 3),
                        batch(100, 101),
                        batch(102, 102),
                        batch(103, 107),
                        batch(108, 109)))
                .containsExactly(
                        new ShareLedger.Acquired(100, 102, 1),
                        new ShareLedger.Acquired(103, 107, 1),
                        new ShareLedger.Acquired(108, 109, 1));
    }

    @Test
    void aStrictLimitIsNeverExceeded() {
        assertThat(acquire("a", new Demand(3, true), batch(100, 109)))
                .containsExactly(new ShareLedger.Acquired(100, 102, 1));
        assertThat(acquire("a", new Demand(3, false), batch(100, 109), batch(110, 119)))
                .containsExactly(new ShareLedger.Acquired(103, 109, 1));
    }

    @Test
    void aRecordThatFailsOftenIsAloneInTheEnd() {
        for (int delivery = 1; delivery <= 2; delivery++) {
            assertThat(acquire("a", new Demand(8, false), batch(100, 107)))
                    .containsExactly(new ShareLedger.Acquired(100, 107, delivery));
            say("a", 100, 107, Kind.RELEASE);
        }
        assertThat(acquire("a", new Demand(8, false), batch(100, 107)))
                .containsExactly(new ShareLedger.Acquired(100, 103, 3));
        say("a", 100, 103, Kind.RELEASE);
        assertThat(acquire("a", new Demand(8, false), batch(100, 107)))
                .containsExactly(new ShareLedger.Acquired(100, 101, 4));
        say("a", 100, 101, Kind.RELEASE);
        assertThat(acquire("a", new Demand(8, false), batch(100, 107)))
                .containsExactly(new ShareLedger.Acquired(100, 100, 5));
        say("a", 100, 100, Kind.RELEASE);
        assertThat(ledger.givenUp()).containsExactly(new GivenUp(100, 100, 5, GivenUp.Reason.DELIVERED_TOO_OFTEN));
        assertThat(ledger.startOffset()).isEqualTo(100);
        ledger.givenUp().forEach(ledger::told);
        assertThat(ledger.startOffset()).isEqualTo(101);
    }

    @Test
    void releasedRecordsWaitLongerEachTime() {
        limits = new DeliveryLimits(30_000, 9, 10, 1_000, 3_000);
        for (long waitMs : new long[] {1_000, 2_000, 3_000}) {
            acquire("a", MANY, batch(100, 100));
            say("a", 100, 100, Kind.RELEASE);
            assertThat(ledger.nextOffset(limits, nowMs)).hasValue(101);
            assertThat(ledger.nextChangeMs(nowMs)).hasValue(nowMs + waitMs);
            nowMs += waitMs;
            assertThat(ledger.nextOffset(limits, nowMs)).hasValue(100);
        }
    }

    @Test
    void ofAWrongWordNothingIsDone() {
        acquire("a", MANY, batch(100, 109));
        acquire("b", MANY, batch(110, 119));
        assertThat(ledger.acknowledge(
                        "a",
                        List.of(new Acknowledgement(100, 105, Kind.ACCEPT), new Acknowledgement(109, 110, Kind.ACCEPT)),
                        limits,
                        nowMs))
                .contains(Refusal.NOT_HELD);
        assertThat(ledger.startOffset()).isEqualTo(100);
        assertThat(say("a", 118, 120, Kind.ACCEPT)).contains(Refusal.UNKNOWN_RECORDS);
        assertThat(ledger.acknowledge(
                        "a",
                        List.of(new Acknowledgement(100, 105, Kind.ACCEPT), new Acknowledgement(105, 106, Kind.ACCEPT)),
                        limits,
                        nowMs))
                .contains(Refusal.UNKNOWN_RECORDS);
        assertThat(say("a", 90, 109, Kind.ACCEPT)).contains(Refusal.NOT_HELD);
    }

    @Test
    void aLateAcknowledgementIsRefusedAlthoughAllIsDone() {
        acquire("a", MANY, batch(100, 109));
        nowMs += limits.lockMs();
        ledger.expire(limits, nowMs);
        acquire("b", MANY, batch(100, 109));
        assertThat(say("b", 100, 109, Kind.ACCEPT)).isEmpty();
        assertThat(ledger.startOffset()).isEqualTo(110);
        assertThat(say("a", 100, 109, Kind.ACCEPT)).contains(Refusal.NOT_HELD);
    }

    @Test
    void recordsThatAreNotForMembersAreSkipped() {
        assertThat(acquire("a", MANY, new ShareLedger.ReadBatch(100, 104, false), batch(108, 109), batch(112, 112)))
                .as("compaction has left two gaps")
                .containsExactly(new ShareLedger.Acquired(108, 109, 1), new ShareLedger.Acquired(112, 112, 1));
        assertThat(ledger.startOffset()).isEqualTo(108);
        say("a", 108, 109, Kind.ACCEPT);
        assertThat(ledger.startOffset()).isEqualTo(112);
    }

    @Test
    void itTellsWhoHasWhat() {
        acquire("a", MANY, batch(100, 109));
        say("a", 100, 102, Kind.ACCEPT);
        say("a", 105, 105, Kind.ACCEPT);
        say("a", 108, 109, Kind.RELEASE);
        assertThat(ledger.underWay())
                .containsExactly(
                        new UnfinishedRecords(103, 104, 1, Optional.of("a")),
                        new UnfinishedRecords(106, 107, 1, Optional.of("a")),
                        new UnfinishedRecords(108, 109, 1, Optional.empty()));
    }

    @Test
    void theNextLeaderGoesOn() {
        acquire("a", MANY, batch(100, 109));
        say("a", 103, 105, Kind.ACCEPT);
        say("a", 107, 107, Kind.RELEASE);
        ledger = new ShareLedger(ledger.startOffset(), ledger.known(), limits);
        assertThat(ledger.nextOffset(limits, nowMs)).hasValue(100);
        assertThat(acquire("b", MANY, batch(100, 109)))
                .containsExactly(new ShareLedger.Acquired(100, 102, 2), new ShareLedger.Acquired(106, 109, 2));
        ledger = new ShareLedger(100, List.of(new ShareLedger.KnownRun(100, 101, 5, false, false)), limits);
        assertThat(ledger.givenUp()).hasSize(1);
        assertThat(ledger.nextOffset(limits, nowMs)).hasValue(102);
    }

    @Test
    void theLogMayLoseItsBeginning() {
        acquire("a", MANY, batch(100, 109));
        ledger.trim(105);
        assertThat(ledger.startOffset()).isEqualTo(105);
        assertThat(say("a", 100, 109, Kind.ACCEPT)).isEmpty();
        ledger.trim(500);
        assertThat(ledger.nextOffset(limits, nowMs)).isEqualTo(OptionalLong.of(500));
    }

    @Test
    void aRejectedRecordIsKeptForItsDeadLetterByTheNextLeaderAndAfterItsDeletion() {
        acquire("a", MANY, batch(100, 109));
        say("a", 102, 102, Kind.REJECT);
        List<GivenUp> rejected = List.of(new GivenUp(102, 102, 1, GivenUp.Reason.REJECTED));
        assertThat(new ShareLedger(ledger.startOffset(), ledger.known(), limits).givenUp())
                .isEqualTo(rejected);

        ledger.trim(105);
        assertThat(say("a", 100, 101, Kind.RELEASE)).isEmpty();
        assertThat(say("a", 103, 109, Kind.RENEW)).isEmpty();
        ledger.trim(500);
        assertThat(ledger.givenUp()).isEqualTo(rejected);
        assertThat(ledger.nextOffset(limits, nowMs)).hasValue(500);
        ledger.told(rejected.getFirst());
        assertThat(ledger.startOffset()).isEqualTo(500);
    }

    @Test
    @Tag("search")
    void agreesWithANaiveBookWhateverHappens() {
        for (long seed = 0; seed < Seeds.bound(15, 100); seed++) {
            try {
                new ShareLedgerSimulation(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private List<ShareLedger.Acquired> acquire(String member, Demand demand, ShareLedger.ReadBatch... batches) {
        long from = ledger.nextOffset(limits, nowMs).orElseThrow();
        ShareLedger.ReadBatch[] read = List.of(batches).stream()
                .filter(batch -> batch.lastOffset() >= from)
                .toArray(ShareLedger.ReadBatch[]::new);
        return ledger.acquire(member, from, List.of(read), demand, limits, nowMs);
    }

    private Optional<Refusal> say(String member, long first, long last, Kind kind) {
        return ledger.acknowledge(member, List.of(new Acknowledgement(first, last, kind)), limits, nowMs);
    }

    private static ShareLedger.ReadBatch batch(long first, long last) {
        return new ShareLedger.ReadBatch(first, last, true);
    }

    static List<Long> offsets(ShareLedger.Acquired acquired) {
        return LongStream.rangeClosed(acquired.firstOffset(), acquired.lastOffset())
                .boxed()
                .toList();
    }
}
