package io.barnabas.net.feature.share.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.share.rules.ShareLedger.Acquired;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import io.barnabas.net.feature.share.rules.ShareLedger.ReadBatch;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The portions of workers with the client's defaults. */
class PaceTest {

    private static final DeliveryLimits LIMITS = new DeliveryLimits(30_000, 5, 2_000, 0, 0);
    private static final Demand DEFAULTS = new Demand(500, false, 500);
    private static final int ROUND_TRIP_MS = 10;

    private static final class Worker {
        private final Pace pace = new Pace(0);
        private List<Acknowledgement> held = List.of();
        private long busyUntilMs;
    }

    @ParameterizedTest
    @CsvSource({
        "24,20,24000,1",
        "24,20,24000,150",
        "24,20,24000,8000",
        "24,20,4800,1200",
        "200,20,60000,150",
        "24,1000,2400,150"
    })
    void workersReachMostOfTheirRateAndNoLockExpires(int count, long workMs, long records, long batchRecords) {
        ShareLedger ledger = new ShareLedger(0, List.of(), LIMITS);
        List<Worker> workers = Stream.generate(Worker::new).limit(count).toList();
        long nowMs = 0;
        for (; ledger.startOffset() < records; nowMs += ROUND_TRIP_MS) {
            assertThat(ledger.expire(LIMITS, nowMs)).isFalse();
            for (Worker worker : workers) {
                if (worker.busyUntilMs > nowMs) {
                    continue;
                }
                worker.pace.acknowledged(worker.held, nowMs);
                assertThat(ledger.acknowledge("m", worker.held, LIMITS, nowMs)).isEmpty();
                worker.pace.beginFetch();
                long work = ledger.work(ledger.unfinished(records), LIMITS, nowMs);
                Demand demand = DEFAULTS.within(worker.pace.portion(DEFAULTS.records(), count, work, LIMITS));
                long from = ledger.nextOffset(LIMITS, nowMs).orElse(records);
                List<ReadBatch> batches = LongStream.iterate(
                                from - from % batchRecords, first -> first < records, first -> first + batchRecords)
                        .limit(100)
                        .mapToObj(first -> new ReadBatch(first, first + batchRecords - 1, true))
                        .toList();
                List<Acquired> acquired = ledger.acquire("m", from, batches, demand, LIMITS, nowMs);
                worker.pace.served(Acquired.count(acquired), nowMs);
                worker.held = acquired.stream()
                        .map(run -> accept(run.firstOffset(), run.lastOffset()))
                        .toList();
                worker.busyUntilMs = nowMs + Acquired.count(acquired) * workMs + ROUND_TRIP_MS;
            }
        }

        assertThat((double) records * workMs / count / nowMs).isGreaterThan(0.8);
    }

    @Test
    void aWorkerThatIsAloneGetsWhatItAsksForAndWholeBatchesIfItIsFast() {
        assertThat(new Pace(0).portion(500, 1, 2_000, LIMITS)).isEqualTo(500);
        assertThat(measured(500, 20_000).portion(800, 1, 2_000, LIMITS)).isEqualTo(800);
        assertThat(measured(500, 10).portion(500, 1, 2_000, LIMITS)).isGreaterThan(2_000);
    }

    @Test
    void aLittleWorkIsDividedOnlyAmongSlowWorkers() {
        assertThat(measured(10, 200).portion(500, 24, 48, LIMITS)).isEqualTo(2);
        assertThat(measured(50, 5).portion(500, 24, 48, LIMITS)).isGreaterThanOrEqualTo(48);
    }

    @Test
    void theRecordsOfAllPartitionsInAResponseCountTogether() {
        Pace pace = measured(10, 200);
        pace.served(100, 200);

        assertThat(pace.portion(500, 2, 2_000, LIMITS)).isEqualTo(650);
    }

    @Test
    void aWorkerThatTakesSecondsForAnyPollGetsFullPolls() {
        long portion = new Pace(0).portion(500, 4, 2_000, LIMITS);
        for (int poll = 0; poll < 4; poll++) {
            portion = measured((int) portion, 5_000).portion(500, 4, 2_000, LIMITS);
        }

        assertThat(portion).isEqualTo(500);
    }

    private static Pace measured(int records, long ms) {
        Pace pace = new Pace(0);
        pace.served(records, 0);
        pace.acknowledged(List.of(accept(0, records - 1)), ms);
        pace.beginFetch();
        return pace;
    }

    private static Acknowledgement accept(long first, long last) {
        return new Acknowledgement(first, last, Acknowledgement.Kind.ACCEPT);
    }
}
