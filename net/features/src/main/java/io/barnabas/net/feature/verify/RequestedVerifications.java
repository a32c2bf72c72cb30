package io.barnabas.net.feature.verify;

import io.barnabas.log.ThreadPools;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.admin.message.VerifyMessages;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the comparisons that commands have requested, one at a time. A comparison ends when its command stops polling. */
final class RequestedVerifications implements AutoCloseable {
    private static final int MAX_JOBS = 32;
    private static final long POLL_MS = 1_000;
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(15);

    private final PartitionVerifier verifier;
    private final ExecutorService thread = ThreadPools.onDemand("verify-requests", 1, MAX_JOBS);
    private final Map<VerifyMessages.Verify, Job> jobs = new ConcurrentHashMap<>();

    RequestedVerifications(PartitionVerifier verifier) {
        this.verifier = verifier;
    }

    private final class Job {
        private volatile long polledNs = System.nanoTime();
        private volatile VerifyMessages.Status status = new VerifyMessages.Status(0, 0, null);
        private final Future<Verification> result;

        Job(VerifyMessages.Verify request) {
            result = thread.submit(() -> verifier.verify(
                    PartitionVerifier.partitionId(verifier.currentImage(), request.topic(), request.partition()),
                    false,
                    this::update));
        }

        private void update(VerifyMessages.Status now) {
            if (isAbandoned()) {
                throw AdminException.unavailable("the command has stopped asking for the result");
            }
            status = now;
        }

        boolean isAbandoned() {
            return System.nanoTime() - polledNs > ABANDONED_NS;
        }
    }

    /** Begins the comparison unless it runs, and waits a moment for its result. */
    VerifyMessages.Status poll(VerifyMessages.Verify request) {
        jobs.values().removeIf(Job::isAbandoned);
        Job job;
        try {
            job = jobs.computeIfAbsent(request, Job::new);
        } catch (RejectedExecutionException e) {
            throw AdminException.unavailable("the node is stopping, or too many comparisons are waiting");
        }
        job.polledNs = System.nanoTime();
        try {
            Verification result = job.result.get(POLL_MS, TimeUnit.MILLISECONDS);
            jobs.remove(request);
            return new VerifyMessages.Status(0, 0, result);
        } catch (TimeoutException e) {
            return job.status;
        } catch (ExecutionException e) {
            jobs.remove(request);
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            throw PartitionVerifier.interrupted();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
