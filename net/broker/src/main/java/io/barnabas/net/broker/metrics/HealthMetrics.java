package io.barnabas.net.broker.metrics;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.security.access.Access;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metrics of the health verdict. Only the leader of the metadata quorum computes it; the other nodes report zeros, so that
 * the sum over all nodes is the cluster.
 */
final class HealthMetrics {

    private static final Logger LOG = LoggerFactory.getLogger(HealthMetrics.class);

    /** Well below the ten seconds that Prometheus waits for all metrics. */
    private static final long TIMEOUT_S = 4;

    private static final Verdict ZEROS = new Verdict(
            Severity.OK,
            new Verdict.Nodes(0, 0, 0, 0),
            new Verdict.Partitions(0, 0, 0, 0, 0),
            List.of(),
            List.of(),
            null);

    private final HealthCheck health;

    /** The verdict of the last scrape, which stands in when the next one takes too long. */
    private volatile Optional<Verdict> last = Optional.empty();

    HealthMetrics(HealthCheck health) {
        this.health = health;
    }

    /** Returns the metrics; they have no values while a new leader of the quorum has no verdict yet. */
    List<MetricSnapshot> collect(boolean isController) {
        Family offline = new Family(Metric.OFFLINE_PARTITIONS);
        Family partitions = new Family(Metric.HEALTH_PARTITIONS);
        Family findings = new Family(Metric.HEALTH_FINDINGS);
        verdict(isController).ifPresent(verdict -> {
            offline.add(verdict.partitions().offline());
            partitions.add(verdict.partitions().online(), "online");
            partitions.add(verdict.partitions().underReplicated(), "under_replicated");
            partitions.add(verdict.partitions().offline(), "offline");
            partitions.add(verdict.partitions().unknown(), "unknown");
            for (Finding.Kind kind : Finding.Kind.values()) {
                findings.add(
                        verdict.findings().stream()
                                .filter(finding -> finding.kind() == kind && finding.severity() != Severity.OK)
                                .count(),
                        ReportJson.label(kind));
            }
        });
        return List.of(offline.snapshot(), partitions.snapshot(), findings.snapshot());
    }

    private Optional<Verdict> verdict(boolean isController) {
        if (!isController) {
            last = Optional.empty();
            return Optional.of(ZEROS);
        }
        try {
            health.verdict(Access.OPEN)
                    .thenAccept(verdict -> last = Optional.of(verdict))
                    .get(TIMEOUT_S, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            LOG.debug("the health check takes too long, so the metrics repeat the verdict of the last scrape");
        } catch (ExecutionException e) {
            LOG.warn("the health verdict is missing from the metrics: {}", e.toString());
            last = Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return last;
    }
}
