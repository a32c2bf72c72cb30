package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.TableMessages.Comparison;
import io.barnabas.net.admin.message.TableMessages.Description;
import io.barnabas.net.admin.message.TableMessages.Details;
import io.barnabas.net.admin.message.TableMessages.Partition;
import io.barnabas.net.admin.message.TableMessages.Summary;
import io.barnabas.net.admin.message.TableMessages.Verify;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Compares a table with its log. */
@Command(
        name = "verify",
        description = {
            "Compare a table with the records of its topic, and exit with 1 if they differ.",
            "It first waits for a rebuild, and until the table has the records that the topic has now."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas table verify orders"})
final class TableVerifyCommand extends ClientCommand implements Runnable {
    /** Longer than the usual interval of uploads and that of rounds together. */
    private static final Duration WITHOUT_PROGRESS = Duration.ofMinutes(2);

    private static final long POLL_MS = 1_000;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "TABLE", description = TableCommand.NAME)
    private String name;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            AdminApiClient client = new AdminApiClient(cluster, admin);
            String obstacle = awaitRecords(client);
            Verify request = new Verify(UUID.randomUUID(), name);
            Comparison result = null;
            while (result == null) {
                result = client.ask(AdminApis.TABLE_VERIFY, request).result();
            }
            print(result);
            if (!result.differences().isEmpty()) {
                throw new CommandFailedException("table " + name + " differs from its topic");
            } else if (!obstacle.isEmpty()) {
                throw new CommandFailedException("table " + name + " lacks the newest records: " + obstacle);
            } else if (result.comparedRows() == 0 && result.otherRows() > 0) {
                throw new CommandFailedException("the topic no longer has any record of table " + name);
            }
        }
    }

    /** Returns why the table has not reached the present ends of its topic; empty if it has, or does not follow it. */
    private String awaitRecords(AdminApiClient client) {
        Map<Integer, Long> ends = new HashMap<>();
        long reached = -1;
        long progressNs = System.nanoTime();
        Set<String> shownProblems = new HashSet<>();
        while (true) {
            Description table = client.ask(AdminApis.TABLE_DESCRIBE, name);
            String state = table.summary().state();
            String problem = table.summary().problem();
            if (state.equals("off")) {
                output.messages()
                        .println("The table does not follow a topic, so records after its last one are not compared");
                output.messages().flush();
            }
            Summary rebuild = table.details() instanceof Details details ? details.rebuild() : null;
            boolean isRebuilding = rebuild != null && rebuild.state().equals("rebuilding");
            if (!isRebuilding && !state.equals("converting") && !state.equals("waiting")) {
                return state.equals("unconfirmed") ? "" : problem;
            }
            boolean isThere = !isRebuilding && !table.partitions().isEmpty();
            long sum = rebuild == null ? 0 : rebuild.totals().bytes();
            for (Partition partition : table.partitions()) {
                Long end = ends.computeIfAbsent(partition.partition(), _ -> partition.logEndOffset());
                isThere &= end != null && partition.nextOffset() >= end;
                sum += Math.min(partition.nextOffset(), end == null ? 0 : end);
            }
            if (isThere) {
                return "";
            } else if (sum != reached) {
                reached = sum;
                progressNs = System.nanoTime();
            } else if (System.nanoTime() - progressNs > WITHOUT_PROGRESS.toNanos()) {
                if (table.columns().isEmpty()) {
                    throw new CommandFailedException("table " + name + " does not exist yet: " + problem);
                }
                String cause = isRebuilding
                        ? "its rebuild does not advance"
                        : "they are not uploaded yet, or a transaction is open";
                return problem.isEmpty() ? cause : problem;
            }
            if (shownProblems.add(problem)) {
                String cause = problem.isEmpty() ? "" : ": " + Controls.line(problem);
                output.messages().println("Waiting for the newest records to reach the table" + cause);
                output.messages().flush();
            }
            Pause.ofMillis(POLL_MS);
        }
    }

    private void print(Comparison result) {
        PrintWriter out = spec.commandLine().getOut();
        if (output.isJson()) {
            Output.json(out, result);
            return;
        }
        result.differences().forEach(difference -> out.println(Controls.line(difference)));
        if (result.differences().isEmpty()) {
            out.println("Compared " + Counts.of(result.comparedRows(), "row") + " with the log: no difference");
        }
        if (result.otherRows() > 0) {
            out.println("Only read: " + Counts.of(result.otherRows(), "row") + " whose records the log no longer has");
        }
        if (result.gapOffsets() > 0) {
            out.println("Not in the table: gaps of " + Counts.of(result.gapOffsets(), "offset"));
        }
    }
}
