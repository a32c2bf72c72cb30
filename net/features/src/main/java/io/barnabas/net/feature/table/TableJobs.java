package io.barnabas.net.feature.table;

import io.barnabas.log.ThreadPools;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the comparisons and searches that commands have requested, one at a time. Each has a process of its own, so that no table waits
 * for it, and ends when its command stops polling.
 */
final class TableJobs implements AutoCloseable {
    private static final int MAX_WAITING = 8;
    private static final long POLL_MS = 3_000;
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(15);

    private final ConverterOrders orders;
    private final TableRounds rounds;
    private final ExecutorService thread = ThreadPools.onDemand("table-jobs", 1, MAX_WAITING);

    /** By their requests, so that a user gets only the results of what it may ask for. */
    private final Map<Object, Running> jobs = new ConcurrentHashMap<>();

    interface Order {
        TableWork make() throws IOException;
    }

    private final class Running {
        private volatile long polledNs = System.nanoTime();
        private final Future<Outcome> result;

        Running(Order order) {
            result = thread.submit(() -> run(order.make()));
        }

        boolean isWanted() {
            return System.nanoTime() - polledNs < ABANDONED_NS;
        }

        private Outcome run(TableWork order) throws IOException, InterruptedException {
            try (ConverterProcess process = new ConverterProcess(ConverterCommand.of(rounds.hasConverter() ? 2 : 1))) {
                Outcome outcome = process.call(order, orders.questionsOf(order), this::isWanted);
                if (!outcome.problem().isEmpty()) {
                    throw new IOException(outcome.problem());
                }
                return outcome;
            }
        }
    }

    TableJobs(ConverterOrders orders, TableRounds rounds) {
        this.orders = orders;
        this.rounds = rounds;
    }

    /**
     * Begins the job of a request unless it runs, and waits a moment for its outcome.
     *
     * @param failure the start of the message if it fails
     */
    Optional<Outcome> poll(Object request, String failure, Order order) {
        jobs.values().removeIf(job -> !job.isWanted());
        try {
            Running job = jobs.computeIfAbsent(request, _ -> new Running(order));
            job.polledNs = System.nanoTime();
            Outcome outcome = job.result.get(POLL_MS, TimeUnit.MILLISECONDS);
            jobs.remove(request);
            return Optional.of(outcome);
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            jobs.remove(request);
            throw AdminException.refused(failure + ": " + Causes.message(e));
        } catch (RejectedExecutionException _) {
            throw AdminException.unavailable("the node is stopping, or too many comparisons and searches are waiting");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw AdminException.unavailable("the node is stopping");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
