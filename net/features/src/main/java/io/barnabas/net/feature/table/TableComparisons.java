package io.barnabas.net.feature.table;

import io.barnabas.log.ThreadPools;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.TableMessages.Comparison;
import io.barnabas.net.admin.message.TableMessages.Verify;
import io.barnabas.net.admin.message.TableMessages.VerifyStatus;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs the comparisons that commands have requested, one at a time. Each has a process of its own, so that no table waits for it,
 * and ends when its command stops polling.
 */
final class TableComparisons implements AutoCloseable {
    private static final int MAX_WAITING = 8;
    private static final long POLL_MS = 1_000;
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(15);

    private final Tables tables;
    private final ConverterOrders orders;
    private final TableRounds rounds;
    private final ExecutorService thread = ThreadPools.onDemand("verify-tables", 1, MAX_WAITING);
    private final Map<Verify, Job> jobs = new ConcurrentHashMap<>();

    private final class Job {
        private volatile long polledNs = System.nanoTime();
        private final Future<Comparison> result;

        Job(Verify request) {
            result = thread.submit(() -> compare(request.table(), this));
        }

        boolean isWanted() {
            return System.nanoTime() - polledNs < ABANDONED_NS;
        }
    }

    TableComparisons(Tables tables, ConverterOrders orders, TableRounds rounds) {
        this.tables = tables;
        this.orders = orders;
        this.rounds = rounds;
    }

    private Comparison compare(String table, Job job) throws IOException, InterruptedException {
        tables.requireStore();
        StoredBuild build = tables.find(table)
                .filter(StoredBuild::isReadable)
                .orElseThrow(() -> new IOException("there is no table '" + table + "'"));
        TopicInfo topic = orders.currentImage()
                .topic(build.topic())
                .orElseThrow(() -> new IOException("topic '" + build.topic() + "' no longer exists"));
        ConverterMessages.TableWork order = orders.comparison(topic, build.number());
        try (ConverterProcess process = new ConverterProcess(ConverterCommand.of(rounds.hasConverter() ? 2 : 1))) {
            ConverterMessages.Outcome outcome = process.call(order, orders.questionsOf(order), job::isWanted);
            if (outcome.comparison() == null) {
                throw new IOException(outcome.problem());
            }
            return outcome.comparison();
        }
    }

    /** Begins the comparison unless it runs, and waits a moment for its result. */
    VerifyStatus poll(Verify request) {
        jobs.values().removeIf(job -> !job.isWanted());
        try {
            Job job = jobs.computeIfAbsent(request, Job::new);
            job.polledNs = System.nanoTime();
            Comparison result = job.result.get(POLL_MS, TimeUnit.MILLISECONDS);
            jobs.remove(request);
            return new VerifyStatus(result);
        } catch (TimeoutException _) {
            return new VerifyStatus(null);
        } catch (ExecutionException e) {
            jobs.remove(request);
            throw AdminException.refused("the table cannot be compared: " + Causes.message(e));
        } catch (RejectedExecutionException _) {
            throw AdminException.unavailable("the node is stopping, or too many comparisons are waiting");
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
