package io.barnabas.net.node;

import io.barnabas.log.HangGuard;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.directory.SetAsideLog.Reason;
import io.barnabas.log.directory.SetAsideStore;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.node.rules.ErasureRule;
import io.barnabas.net.node.rules.ErasureRule.LeaderReport;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the {@link ErasureRule} to the logs that this node has set aside. It blocks, so it needs a thread of its own. */
final class SetAsideCleaner {

    private static final Logger LOG = LoggerFactory.getLogger(SetAsideCleaner.class);

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Longer than a leader waits for its bucket, so that one tiered log does not hold up the others. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Logs that have waited long enough to be reported are checked in one pass of so many. */
    private static final int SLOW_PASSES = 10;

    private final Broker broker;
    private final SetAsideStore store;
    private final HangGuard guard = new HangGuard("set-aside");
    private long passes;

    SetAsideCleaner(Broker broker) {
        this.broker = broker;
        this.store = broker.partitions().setAside();
    }

    Task task() {
        return new Task("checking the files that were set aside", PAUSE, this::pass);
    }

    private void pass() {
        long nowMs = System.currentTimeMillis();
        boolean checksAll = passes++ % SLOW_PASSES == 0;
        List<SetAsideLog> undecided = store.list().stream()
                .filter(log -> log.reason() == Reason.UNCONFIRMED
                        ? checksAll || !log.isReported(nowMs)
                        : checksAll && decide(log, Map.of(), nowMs).isEmpty())
                .toList();
        SetAsideSurvey asked = new SetAsideSurvey(broker.peers(), broker.image(), TIMEOUT);
        succeeds(asked.ask(undecided));
        Map<SetAsideLog, LeaderReport> reports = asked.received();
        // A leader that a recovery has deposed still answers, so the metadata must be newer than the answers.
        if (undecided.stream().allMatch(log -> decide(log, reports, nowMs).equals(Optional.of(log.reason())))
                || !catchUp()) {
            return;
        }
        for (SetAsideLog log : undecided) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            guard.run(
                    log.id(),
                    () -> broker.partitions().isHung(log.path()),
                    () -> apply(log, decide(log, reports, nowMs)));
        }
    }

    private Optional<Reason> decide(SetAsideLog log, Map<SetAsideLog, LeaderReport> reports, long nowMs) {
        return ErasureRule.reasonToKeep(log, reports.getOrDefault(log, LeaderReport.NONE), broker.image(), nowMs);
    }

    private void apply(SetAsideLog log, Optional<Reason> reasonToKeep) {
        try {
            if (reasonToKeep.isEmpty()) {
                store.delete(log.id());
            } else if (reasonToKeep.get() != log.reason()) {
                store.setReason(log.id(), reasonToKeep.get());
                LOG.warn(
                        "the files of {}-{} stay set aside because {}; see 'barnabas set-aside list'",
                        log.topic(),
                        log.partition(),
                        reasonToKeep.get().description());
            }
        } catch (IOException e) {
            LOG.warn("cannot erase or rename {}, and will retry: {}", log.path(), e.toString());
        }
    }

    private boolean catchUp() {
        return succeeds(broker.quorum().catchUp());
    }

    private static boolean succeeds(CompletableFuture<?> request) {
        try {
            request.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("no response; the next pass asks again", e);
        }
        return false;
    }
}
