package io.barnabas.cli.storage;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.OwnershipMessages;
import io.barnabas.net.admin.message.OwnershipMessages.Action;
import io.barnabas.net.admin.message.OwnershipMessages.Order;
import io.barnabas.net.admin.message.OwnershipMessages.Status;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;

/** Orders a take-over or a fork, and waits until the cluster owns the directory. */
record OwnershipChange(ClusterClient cluster, Confirmation confirmation, ChangeReport report) {

    /** The cluster may first have to watch whether another owner is running. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final long POLL_MS = 500;

    void run(Action action) {
        report.run(confirmation, () -> {
            try (Admin admin = cluster.admin()) {
                AdminApiClient client = new AdminApiClient(cluster, admin, TIMEOUT);
                String before = status(client).storageId();
                List<String> effects = client.ask(AdminApis.STORAGE_ORDER, new Order(action, before, true))
                        .effects();
                if (confirmation.isDryRun()) {
                    confirmation.proceed(() -> effects);
                    return;
                }
                confirmation.demand(() -> effects);
                if (!effects.isEmpty()) {
                    client.ask(AdminApis.STORAGE_ORDER, new Order(action, before, false));
                    if (confirmation.isGiven()) {
                        effects.forEach(report.messages()::println);
                    }
                }
                String after = awaitOwned(client);
                if (after.equals(before) == (action == Action.FORK)) {
                    throw new CommandFailedException("another command has intervened; this cluster now owns " + after);
                }
                report.messages().println("This cluster owns the directory " + after + " in the remote storage");
                if (!effects.isEmpty()) {
                    report.messages()
                            .println(
                                    "Run 'barnabas status', because partitions that have stopped stay offline until you recover them");
                }
            }
        });
    }

    private static Status status(AdminApiClient client) {
        return client.ask(AdminApis.STORAGE_STATUS, Nothing.INSTANCE);
    }

    /** Returns the storage id. A copy may take any time, as long as it does not keep failing. */
    private String awaitOwned(AdminApiClient client) {
        long workedNs = System.nanoTime();
        for (boolean isFirst = true; ; isFirst = false) {
            Status status = status(client);
            if (status.owns()) {
                return status.storageId();
            } else if (status.state() == OwnershipMessages.State.OVERTAKEN) {
                throw new CommandFailedException(
                        "another copy of this cluster has taken the directory; run 'barnabas status'");
            } else if (status.failure().isEmpty()) {
                workedNs = System.nanoTime();
            } else if (System.nanoTime() - workedNs > TIMEOUT.toNanos()) {
                throw new CommandFailedException(
                        "the change is not finished, and the cluster keeps trying: " + status.failure());
            }
            if (isFirst) {
                report.messages().println("Waiting for the cluster, which continues if you stop this command");
                report.messages().flush();
            }
            Pause.ofMillis(POLL_MS);
        }
    }
}
