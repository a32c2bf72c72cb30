package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.errors.AuthenticationException;
import org.jspecify.annotations.Nullable;

/** Finds out in the background whether the source of a link answers. Not even a hanging name lookup delays the result. */
final class ReachabilityProbe {

    private static final int TIMEOUT_MS = 2_500;

    /** The time that a confirmed failover waits for the result, which only adds a warning to its report. */
    private static final long SHORT_TIMEOUT_MS = 500;

    private final long startNs = System.nanoTime();
    private final CompletableFuture<Boolean> answer;

    ReachabilityProbe(Link link) {
        answer = CompletableFuture.supplyAsync(
                        () -> ask(link),
                        task -> Thread.ofPlatform().daemon().name("link-probe").start(task))
                .exceptionally(_ -> false)
                .completeOnTimeout(false, TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static boolean ask(Link link) {
        Admin admin = SourceClients.admin(link);
        try {
            return link.source()
                    .clusterId()
                    .equals(admin.describeCluster(new DescribeClusterOptions().timeoutMs(TIMEOUT_MS))
                            .clusterId()
                            .get());
        } catch (ExecutionException e) {
            // A cluster that refuses the link's login still serves its own clients.
            return e.getCause() instanceof AuthenticationException;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    void await() {
        answer.join();
    }

    /**
     * Whether the source has answered the probe, or a fetch since the probe began. Fetchers have open connections, and know
     * more nodes than the link's addresses name.
     */
    boolean answers(LinkStatus status) {
        return answer.join() || isFetched(status);
    }

    /** The same with a shorter wait; null when the probe is still under way. */
    @Nullable
    Boolean answersSoon() {
        answer.copy()
                .completeOnTimeout(false, Math.max(0, SHORT_TIMEOUT_MS - elapsedMs()), TimeUnit.MILLISECONDS)
                .join();
        return answer.isDone() ? answer.join() : null;
    }

    private static boolean isFetched(LinkStatus status) {
        return status.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(LinkStatus.Partition::contactAgeMs)
                .anyMatch(ageMs -> ageMs != null && ageMs < TIMEOUT_MS);
    }

    private long elapsedMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }
}
