package io.barnabas.net.feature.delay.validation;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.clock.rules.ClusterTime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Gives a batch of a schedule topic the cluster's time as its timestamp, so that a duration means the same to every later leader.
 * While that time is unknown, the batch gets an error that producers retry.
 */
public final class ClusterTimestamp implements RecordValidator {

    private final ClusterTime time;
    private final RecordValidator records;

    /** @param records returns the validator of the batch's records at a time */
    public ClusterTimestamp(ClusterClock clock, Function<ClusterTime, RecordValidator> records) {
        this.time = clock.now();
        this.records = records.apply(time);
    }

    @Override
    public long appendTimeMs(long systemMs) {
        return time.latestMs();
    }

    @Override
    public void inspect(RecordStream record) throws UnreadableRecordsException {
        records.inspect(record);
    }

    @Override
    public boolean isAccepted() {
        return time.isCompared() && records.isAccepted();
    }

    @Override
    public CompletableFuture<Optional<AppendOutcome.Refused>> verdict() {
        return time.isCompared()
                ? records.verdict()
                : CompletableFuture.completedFuture(Optional.of(new AppendOutcome.Refused(
                        AppendRefusal.NOT_ENOUGH_REPLICAS,
                        "the leader has not yet compared its clock with a majority of the nodes; try again")));
    }
}
