package io.barnabas.cli.table;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.TableMessages.Erase;
import io.barnabas.net.admin.message.TableMessages.EraseStatus;
import io.barnabas.net.admin.message.TableMessages.Erased;
import io.barnabas.net.admin.message.TableMessages.ErasureProgress;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Erases the rows of a key. */
@Command(
        name = "erase",
        description = {
            "Remove the rows of a key from all tables of a topic, and wait until no file has them.",
            "It covers the records that the topic has now, also after a rebuild. Later records stay, and so does the log. The"
                    + " erasure goes on if you stop waiting. The exit code is 1 if no record had the key, or if records remain whose key"
                    + " has the same values with more or fewer fields."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas table erase orders --key customer-17 --dry-run",
            "  barnabas table erase customers --key '{\"id\": 17}' --yes"
        })
final class TableEraseCommand extends ClientCommand implements Runnable {
    private static final long POLL_MS = 1_000;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "TOPIC", description = "The topic's name. It may be deleted.")
    private String topic;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            required = true,
            description = "The key, as text or as the JSON of its decoded value.")
    private String key;

    @Option(
            names = "--key-format",
            paramLabel = "FORMAT",
            defaultValue = "auto",
            description = "The format of a binary key, as for 'barnabas find': ${COMPLETION-CANDIDATES}.")
    private KeyFormat keyFormat;

    @Override
    public void run() {
        String encoded;
        try {
            encoded = Base64.getEncoder()
                    .encodeToString(keyFormat.bytes(key).orElseGet(() -> key.getBytes(StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
        report.run(confirmation, () -> erase(encoded));
    }

    private void erase(String encoded) {
        try (Admin admin = cluster.admin()) {
            AdminApiClient client = new AdminApiClient(cluster, admin);
            UUID id = UUID.randomUUID();
            boolean isDryRun = confirmation.isDryRun();
            EraseStatus status = client.ask(AdminApis.TABLE_ERASE, new Erase(id, topic, encoded, null, isDryRun));
            confirmation.demand(() -> List.of("This removes the key's rows from all tables of topic " + topic
                    + " for good. Queries that are running may fail."));
            PrintWriter out = report.messages();
            say(out, "Searching the log and the tables; the newest records may have to be uploaded first");
            Erased result = null;
            while (result == null) {
                result = client.ask(AdminApis.TABLE_ERASE, new Erase(id, topic, encoded, status.ends(), isDryRun))
                        .result();
            }
            String records = Counts.of(result.records(), "record");
            if (isDryRun) {
                confirmation.proceed(() ->
                        List.of("This removes the rows of " + records + " from the tables of topic " + topic + "."));
            } else {
                if (result.records() > 0) {
                    say(out, "Found " + records + ". The erasure is stored, and goes on if you stop waiting");
                }
                await(client, id, out);
            }
            if (!result.similarFields().isEmpty()) {
                result.copies().forEach(out::println);
                out.flush();
                throw new CommandFailedException(
                        "other records have a key with these values and the fields "
                                + Controls.line(String.join(", ", result.similarFields()))
                                + ", as after a change of the key's schema; they stay until you erase that key too, with exactly these fields");
            } else if (result.records() == 0) {
                throw new CommandFailedException("neither the log nor a table of topic " + topic
                        + " has this key; check its" + " spelling and --key-format, unless it was erased before");
            } else if (!isDryRun) {
                out.println("Erased: no file in the tables of " + topic + " has these records any more");
            }
            result.copies().forEach(out::println);
        }
    }

    private static void await(AdminApiClient client, UUID id, PrintWriter out) {
        Set<String> shown = new HashSet<>(Set.of(""));
        for (ErasureProgress progress = client.ask(AdminApis.TABLE_ERASURE, id);
                !progress.done();
                progress = client.ask(AdminApis.TABLE_ERASURE, id)) {
            if (shown.add(progress.problem())) {
                say(out, "Waiting: " + Controls.line(progress.problem()));
            }
            Pause.ofMillis(POLL_MS);
        }
    }

    private static void say(PrintWriter out, String line) {
        out.println(line);
        out.flush();
    }
}
