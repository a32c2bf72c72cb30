package io.barnabas.cli.balance;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;

/** Sends requests to a cluster's balancer. Each may be repeated, so they outlast a change of the quorum's leader. */
public final class BalancerClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_MS = 500;

    /** The time between two lines of progress. */
    private static final Duration PROGRESS_EVERY = Duration.ofSeconds(5);

    private final ClusterClient cluster;
    private final Admin admin;

    public BalancerClient(ClusterClient cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    /** @throws CommandFailedException when the request is refused, or gets no answer for half a minute */
    public BalanceReport ask(BalanceRequest request) {
        try {
            return new AdminApiClient(cluster, admin, TIMEOUT).ask(AdminApis.balance(request), request);
        } catch (CommandFailedException e) {
            throw e.getCause() instanceof AdminException refusal && refusal.isUnsupported()
                    ? new CommandFailedException(
                            e.getMessage() + "; 'barnabas partition move' changes replicas without one", e)
                    : e;
        }
    }

    /** Asks once for the status; empty when this user or this cluster gets none within a time. */
    public Optional<BalanceReport> statusIfAny(Duration within) {
        try {
            return Optional.of(new AdminApiClient(cluster, admin, within)
                    .ask(AdminApis.BALANCE_QUERY, BalanceRequest.of(BalanceRequest.Action.STATUS), Duration.ZERO));
        } catch (CommandFailedException e) {
            return Optional.empty();
        }
    }

    /**
     * Prints the progress, and what it waits for, until a condition holds.
     *
     * @param isDone may throw a {@link CommandFailedException} to end the wait
     * @return the report that met the condition
     */
    public BalanceReport await(Progress progress, Predicate<BalanceReport> isDone) {
        Set<String> said = new HashSet<>();
        long progressNs = System.nanoTime() - PROGRESS_EVERY.toNanos();
        try (progress) {
            while (true) {
                BalanceReport report = ask(BalanceRequest.of(BalanceRequest.Action.STATUS));
                if (isDone.test(report)) {
                    return report;
                }
                BalanceReport.Progress run = report.progress();
                // Without a terminal the balancer's own line below has the same figures.
                if (run != null && progress.isRewritten()) {
                    progress.show("Moving partitions", Work.ofBytes(run.doneBytes(), run.totalBytes()));
                }
                if (System.nanoTime() - progressNs >= PROGRESS_EVERY.toNanos()) {
                    progressNs = System.nanoTime();
                    describe(report, progress, said);
                }
                Pause.ofMillis(PAUSE_MS);
            }
        }
    }

    private static void describe(BalanceReport report, Progress progress, Set<String> said) {
        boolean copiesBytes = report.progress() != null && report.progress().totalBytes() > 0;
        BalanceText.progress(report).ifPresent(copiesBytes ? progress::step : progress.out()::println);
        if (report.moving().count() == 0) {
            // Texts that differ only in their figures, such as the time left, are said once.
            BalanceText.waits(report).stream()
                    .filter(text -> said.add(text.replaceAll(" in \\d+ \\w+", "")))
                    .forEach(progress.out()::println);
        }
        progress.out().flush();
    }
}
