package io.barnabas.net.feature.share.partition;

import io.barnabas.log.PartitionReplica;
import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.share.rules.ShareLedger;
import io.barnabas.net.feature.share.rules.UnwrittenLetters;
import io.barnabas.tasks.Callbacks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the dead letters of one {@link SharedPartition}, one batch at a time, and retries and reports those that fail. Given-up
 * records count as done only once they are written, for the next leader too. The partition's lock guards all calls.
 */
final class LetterQueue {

    private static final Logger LOG = LoggerFactory.getLogger(LetterQueue.class);

    private final BrokerView broker;
    private final DeadLetterWriter deadLetters;
    private final SharePlace place;
    private final PartitionReplica replica;
    private final Consumer<Runnable> partition;
    private final UnwrittenLetters letters = new UnwrittenLetters();
    private Optional<DeadLetterCondition> reported = Optional.empty();
    private boolean writing;

    /** Whether another attempt is scheduled. */
    private boolean retrying;

    /** @param partition runs a step under the partition's lock unless it is closed, and then calls {@link #advance} and saves */
    LetterQueue(
            BrokerView broker,
            DeadLetterWriter deadLetters,
            SharePlace place,
            PartitionReplica replica,
            Consumer<Runnable> partition) {
        this.broker = broker;
        this.deadLetters = deadLetters;
        this.place = place;
        this.replica = replica;
        this.partition = partition;
    }

    boolean isBusy() {
        return writing || retrying;
    }

    /** Begins the next write, or schedules another attempt. */
    void advance(ShareLedger ledger) {
        ShareSettings settings = ShareSettings.of(broker, place.group());
        if (settings.deadLetters().isEmpty()) {
            ledger.givenUp().forEach(ledger::told);
        }
        String topic = settings.deadLetters().orElse("");
        List<GivenUp> given = ledger.givenUp();
        int dropped = letters.retain(given);
        if (dropped > 0) {
            LOG.warn(
                    "{}: {} refused records get no dead letter, because the group no longer has a dead letter topic",
                    place,
                    dropped);
        }
        report(letters.obstacle(given)
                .map(first -> new DeadLetterCondition(
                        place.group(),
                        replica.topic(),
                        place.partition(),
                        first.offset(),
                        first.records(),
                        topic,
                        first.reason())));
        if (writing || given.isEmpty()) {
            return;
        }
        Optional<GivenUp> next = letters.next(given, SharedPartition.nowMs());
        if (next.isPresent()) {
            writing = true;
            Callbacks.whenCompleteAsync(
                    deadLetters.write(place, replica, next.get(), topic, settings.copies()),
                    (result, error) -> partition.accept(() -> written(ledger, result, error)));
        } else if (!retrying) {
            retrying = true;
            CompletableFuture.delayedExecutor(UnwrittenLetters.RETRY_MS, TimeUnit.MILLISECONDS)
                    .execute(() -> partition.accept(this::reconsider));
        }
    }

    private void written(ShareLedger ledger, DeadLetterWriter.Result result, Throwable error) {
        writing = false;
        if (result instanceof DeadLetterWriter.Result.Written(GivenUp records)) {
            letters.written(records);
            ledger.told(records);
        } else if (result instanceof DeadLetterWriter.Result.Refused(long offset, String reason)) {
            LOG.warn(
                    "{}: the dead letter of offset {} is refused, and is tried again later: {}", place, offset, reason);
            letters.refused(offset, reason);
        } else {
            LOG.warn("dead letters of {} cannot be written; retrying in 5 s: {}", place, Causes.message(error));
            letters.failed(Causes.message(error), SharedPartition.nowMs());
        }
    }

    private void reconsider() {
        retrying = false;
        letters.reconsider(
                deadLetters.settingsOf(ShareSettings.of(broker, place.group())),
                replica.offsets().logStartOffset(),
                SharedPartition.nowMs());
    }

    /** Withdraws the warning. */
    void close() {
        report(Optional.empty());
    }

    private void report(Optional<DeadLetterCondition> condition) {
        if (!condition.equals(reported)) {
            condition.ifPresent(deadLetters.unwritten()::add);
            reported.ifPresent(deadLetters.unwritten()::remove);
            reported = condition;
        }
    }
}
