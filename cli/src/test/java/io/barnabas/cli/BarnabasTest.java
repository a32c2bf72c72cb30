package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.Confirmation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Help, exit codes and one-line errors, the same for all commands. */
class BarnabasTest {

    /** Built once, since that takes longer than running a command. Only read. */
    static final CommandLine ALL = Barnabas.commandLine();

    @AutoClose
    private static final ReservedPorts CLOSED_PORT = ReservedPorts.successive(1);

    static List<List<String>> allCommands() {
        List<List<String>> found = new ArrayList<>();
        collect(ALL, List.of(), found);
        return found;
    }

    private static void collect(CommandLine command, List<String> path, List<List<String>> found) {
        found.add(path);
        command.getSubcommands().forEach((name, child) -> {
            List<String> below = new ArrayList<>(path);
            below.add(name);
            collect(child, below, found);
        });
    }

    @ParameterizedTest
    @MethodSource("allCommands")
    void everyCommandExplainsItselfWithExamples(List<String> path) {
        List<String> arguments = new ArrayList<>(path);
        arguments.add("--help");

        Run run = Run.of(arguments.toArray(String[]::new));

        assertThat(run.exit()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("Usage: barnabas");
        boolean group = path.size() == 1
                && !ALL.getSubcommands().get(path.getFirst()).getSubcommands().isEmpty();
        if (!group) {
            assertThat(run.out()).containsPattern("Examples?:").contains("barnabas ");
        }
    }

    @Test
    void aListInTheHelpKeepsItsLines() {
        assertThat(Run.of("group", "lag", "--help").out().lines())
                .contains("  none     the group has not committed an offset yet");
    }

    @Test
    void thereAreTheCommandsThatTheManualNames() {
        assertThat(allCommands().stream().map(path -> String.join(" ", path)))
                .contains(
                        "demo",
                        "quorum bootstrap",
                        "quorum stop",
                        "quorum status",
                        "quorum format",
                        "node start",
                        "node list",
                        "node describe",
                        "topic create",
                        "topic list",
                        "topic describe",
                        "topic delete",
                        "topic add-partitions",
                        "produce",
                        "consume",
                        "group list",
                        "group describe",
                        "group lag",
                        "group reset-offsets",
                        "group delete",
                        "partition tail",
                        "partition describe",
                        "log dump",
                        "log verify",
                        "completion");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topic",
                "tpoic list",
                "topic create",
                "topic create a --partitions many",
                "topic list --output xml",
                "topic add-partitions a",
                "partition tail a:b",
                "partition tail a --from someday",
                "partition tail a --max",
                "produce",
                "produce a --acks 2",
                "produce a --compression rar",
                "produce a --format %k%v",
                "produce a --format %k:%v --key-separator :",
                "produce a --timestamp-field t --timestamp-format bogus",
                "quorum bootstrap --local 0 --dir d",
                "quorum bootstrap --local 3",
                "quorum bootstrap --local 3 --dir d --port 70000",
                "quorum format --config f --cluster-id no!id",
                "node start",
                "node describe one",
                "group",
                "group lag",
                "group lag g --window soon",
                "group reset-offsets g",
                "group reset-offsets g --to-latest --to-earliest",
                "group reset-offsets g --to-datetime end",
                "partition trim orders",
                "partition move orders: --to 1",
                "partition recover",
                "partition recover orders:0 --lost 2",
                "transaction abort --partition orders:first --producer 1",
                "follow old:9092",
                "follow old:9092 --topic ^(",
                "partition trim orders --before some",
                "consume t --group g -p 1",
                "consume t --group g --where a>1",
                "consume t --instance i",
                "profile use",
                "events --since someday",
                "consume t --group g --from 5"
            })
    void wrongUseIsOneLineAndPointsToTheHelp(String line) {
        Run run = Run.of(line.split(" "));

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        List<String> lines = run.err().lines().toList();
        assertThat(lines.getFirst()).startsWith("barnabas: ");
        assertThat(lines.getLast()).matches("See 'barnabas[a-z -]* --help'\\.");
        // Between the two, at most one suggestion for a misspelt word.
        assertThat(lines).hasSizeBetween(2, 3);
    }

    @Test
    void withoutACommandItShowsAllOfThem() {
        Run run = Run.of();

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("Usage: barnabas", "quorum", "Examples:");
    }

    @Test
    void aMisspeltCommandIsAnsweredWithTheNearest() {
        assertThat(Run.of("tpoic", "list").err()).contains("topic");
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void anUnreachableClusterIsNamedAtOnceWithWhatToDo() {
        String address = "127.0.0.1:" + CLOSED_PORT.first();
        long start = System.nanoTime();

        for (String line : List.of(
                "topic list", "produce orders", "partition tail orders", "group list", "node list", "quorum status")) {
            List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
            arguments.addAll(List.of("--bootstrap-server", address));
            Run run = Run.of(arguments.toArray(String[]::new));

            assertThat(run.exit()).as(line).isEqualTo(1);
            assertThat(run.err().lines())
                    .as(line)
                    .singleElement()
                    .asString()
                    .contains(address, "--bootstrap-server")
                    .doesNotContain("quorum bootstrap");
        }
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(8));
    }

    @Test
    void theStackTraceIsShownOnDemandOnly(@TempDir Path directory) {
        String missing = directory.resolve("none").toString();

        assertThat(Run.of("quorum", "stop", "--dir", missing).err().lines()).hasSize(1);
        Run verbose = Run.of("quorum", "stop", "--dir", missing, "--verbose");
        assertThat(verbose.exit()).isEqualTo(1);
        assertThat(verbose.err()).contains("\tat io.barnabas.cli.quorum.QuorumStopCommand");
    }

    @Test
    void theBootstrapServerIsCheckedBeforeAnythingIsSent() {
        Run run = Run.of("topic", "list", "--bootstrap-server", "no-port");

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.err().lines()).singleElement().asString().contains("no-port:9092");
    }

    @Test
    void completionKnowsTheCommands() {
        Run run = Run.of("completion");

        assertThat(run.exit()).isZero();
        assertThat(run.out()).contains("bootstrap", "add-partitions", "--replication-factor", "complete -F");
        assertThat(run.out()).as("values as the manual has them").doesNotContainPattern("option_args=\\(\"[A-Z]");
    }

    @Test
    void theHelpFitsATerminalAndNamesEveryCommand() {
        String help = Run.of("--help").out();

        assertThat(help).isEqualTo(Overview.HELP);
        assertThat(help.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(help.split("[\\s,]+")).containsAll(ALL.getSubcommands().keySet());
        assertThat(Run.of("--help", "--verbose").out()).contains("Write a support bundle");
    }

    @Test
    void aCommandIsSuggestedOnlyIfItIsClose() {
        assertThat(Run.of("topic", "lsit").err()).contains("Did you mean list?");
        assertThat(Run.of("topic", "list", "--bootstrap").err()).contains("Did you mean --bootstrap-server?");
        assertThat(Run.of("zookeeper").err()).doesNotContain("Did you mean");
    }

    @Test
    void aShortOptionDoesNotTakeTheValueOfALongOne() {
        var consume = Barnabas.commandLine("consume")
                .parseArgs("consume", "t", "--group", "-gold", "-n", "5")
                .subcommand();

        assertThat(consume.matchedOption("--group").stringValues()).containsExactly("-gold");
        assertThat(consume.matchedOption("--max").stringValues()).containsExactly("5");
    }

    @Test
    void aDestructiveCommandNamesAClusterThatIsNotOnItsLine(@TempDir Path directory) throws IOException {
        String address = "127.0.0.1:" + CLOSED_PORT.first();
        Path file = Files.writeString(directory.resolve("client.properties"), "bootstrap.servers=" + address);
        StringWriter err = new StringWriter();
        CommandLine root = Barnabas.commandLine("topic").setErr(new PrintWriter(err, true));
        root.parseArgs("topic", "delete", "a", "--yes", "--client-config", file.toString());

        root.getSubcommands().get("topic").getSubcommands().get("delete").getMixins().values().stream()
                .filter(Confirmation.class::isInstance)
                .forEach(mixin -> ((Confirmation) mixin).ask(List::of));

        assertThat(err.toString().lines()).containsExactly("Cluster: " + address);
    }

    @Test
    void aNegativeValueDoesNotLetAnotherOptionSwallowTheDryRun() {
        Run run = Run.of("group", "reset-offsets", "g", "--shift-by", "-5", "--topic", "--dry-run");

        assertThat(run.exit()).isEqualTo(2);
        assertThat(run.err()).contains("Expected parameter for option '--topic'");
    }
}
