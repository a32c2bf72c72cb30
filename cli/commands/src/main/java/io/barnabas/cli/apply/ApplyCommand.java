package io.barnabas.cli.apply;

import io.barnabas.cli.apply.rules.Action;
import io.barnabas.cli.apply.rules.ApplyPlan;
import io.barnabas.cli.apply.rules.ApplyPlanner;
import io.barnabas.cli.apply.rules.Change;
import io.barnabas.cli.apply.rules.ClusterState;
import io.barnabas.cli.apply.rules.ConfigurationFile;
import io.barnabas.cli.apply.rules.ConfigurationParser;
import io.barnabas.cli.apply.rules.Mistake;
import io.barnabas.cli.apply.rules.Section;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.LossPreviews;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a cluster match a file. */
@Command(
        name = "apply",
        description = {
            "Make the cluster match a configuration file in the format that 'export' writes.",
            "The command shows the differences first. It changes nothing unless every change is valid, and"
                    + " deletes nothing without --prune. Changes that lose data require confirmation on a terminal,"
                    + " or --yes."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas apply cluster.yaml --dry-run",
            "  barnabas apply cluster.yaml --prune",
            "  barnabas apply cluster.yaml --prune --fail-on-drift"
        })
public final class ApplyCommand extends ClientCommand implements Callable<Integer> {

    private static final int DRIFT_EXIT = 3;
    private static final int MAX_BYTES = 256 << 20;
    private static final long PAUSE_MS = 200;

    @Mixin
    private RegistryOptions registry;

    @Mixin
    private SectionOption only;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "FILE", description = "The configuration file, or - for standard input.")
    private String path;

    @Option(
            names = "--prune",
            description = "Also delete everything that is not in the file, but only in the sections that the file"
                    + " contains.")
    private boolean prune;

    @Option(names = "--fail-on-drift", description = "Like --dry-run, but exit with code 3 if anything would change.")
    private boolean failsOnDrift;

    @Option(
            names = "--share-racks",
            description = "Allow a changed replication factor to be greater than the number of racks.")
    private boolean sharesRacks;

    /** The time in which every node has learnt of a change. */
    private Duration metadataLag = Duration.ofSeconds(10);

    /** Lets tests end the wait for a difference that stays. */
    void assumeMetadataLag(Duration lag) {
        metadataLag = lag;
    }

    @Override
    public Integer call() {
        ConfigurationFile file = ConfigurationParser.parse(read(), only.sections());
        PlanReport report = new PlanReport(
                fileName(),
                file,
                output,
                spec.commandLine().getOut(),
                spec.commandLine().getErr());
        ApplyPlan plan = checkedPlan(file);
        if (!plan.mistakes().isEmpty()) {
            report.mistakes(plan.mistakes());
            report.document(PlanReport.Result.REFUSED, plan);
            throw new CommandFailedException(
                    Counts.of(plan.mistakes().size(), "error") + " in " + fileName() + "; nothing was changed");
        }
        boolean isDryRun = confirmation.isDryRun() || failsOnDrift;
        report.plan(plan);
        String changes = Counts.of(plan.changes().size(), "change");
        if (plan.changes().isEmpty()) {
            report.document(PlanReport.Result.UNCHANGED, plan);
            output.messages().println("No changes: the cluster matches " + fileName());
            return CommandLine.ExitCode.OK;
        }
        if (confirmation.isDryRun() || !(failsOnDrift || confirmation.isGiven())) {
            describeDeletedTopics(plan);
        }
        if (isDryRun) {
            report.document(PlanReport.Result.PLANNED, plan);
            output.messages().println(changes + " to make. This was a dry run: nothing was changed");
            return failsOnDrift ? DRIFT_EXIT : CommandLine.ExitCode.OK;
        }
        PlanReport.Result result = PlanReport.Result.PLANNED;
        try {
            confirm(file, plan);
            result = PlanReport.Result.FAILED;
            apply(file, plan, report);
            result = PlanReport.Result.APPLIED;
        } finally {
            report.document(result, plan);
        }
        output.messages().println("Made " + changes + "; the cluster matches " + fileName());
        return CommandLine.ExitCode.OK;
    }

    private String fileName() {
        return path.equals("-") ? "<stdin>" : path;
    }

    private String read() {
        try (InputStream in = path.equals("-") ? System.in : Files.newInputStream(Path.of(path))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new CommandFailedException(fileName() + " is larger than " + Sizes.inWords(MAX_BYTES));
            }
            return UserText.decode(bytes);
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + fileName() + ": " + Failures.line(e), e);
        }
    }

    /** Returns the plan with all mistakes: those in the file's text, and those that the cluster finds. */
    private ApplyPlan checkedPlan(ConfigurationFile file) {
        ApplyPlan unread = new ApplyPlan(List.of(), List.of(), file.mistakes());
        if (file.configuration().sections().isEmpty()) {
            return unread;
        }
        try (Clients clients = Clients.open(cluster, registry)) {
            ClusterState state = StateReader.forFile(clients, file.configuration(), prune);
            ApplyPlan plan = ApplyPlanner.plan(file, state, prune);
            plan.mistakes()
                    .addAll(new Preflight(clients, file, sharesRacks)
                            .check(plan, state.configuration().acls()));
            return plan;
        } catch (CommandFailedException e) {
            if (file.mistakes().isEmpty()) {
                throw e;
            }
            spec.commandLine()
                    .getErr()
                    .println("The cluster has not checked the file: " + Controls.shown(Failures.line(e)));
            return unread;
        }
    }

    /** The plan knows only the configuration, and not the records, readers and tables of a topic. */
    private void describeDeletedTopics(ApplyPlan plan) {
        List<String> topics = plan.changes().stream()
                .filter(change -> change.action() instanceof Action.DeleteTopic)
                .map(change -> change.resource().name())
                .toList();
        if (!topics.isEmpty()) {
            try (Admin admin = cluster.admin()) {
                LossPreviews previews = new LossPreviews(cluster, admin);
                topics.forEach(topic -> output.messages().println(previews.describeDeletion(topic, false)));
            }
        }
    }

    private void confirm(ConfigurationFile file, ApplyPlan plan) {
        try (Clients clients = Clients.open(cluster, registry)) {
            List<Change> ofTopics = plan.changes().stream()
                    .filter(change -> change.resource().section() == Section.TOPICS)
                    .toList();
            confirmation.watchTopics(cluster, clients.admin(), Set.copyOf(Execution.topics(ofTopics)));
            confirmation.watch(() -> currentPlan(clients, file).changes());
            confirmation.demandForPrinted(plan.changes().stream()
                    .flatMap(change -> change.losses().stream())
                    .toList());
        }
    }

    private ApplyPlan currentPlan(Clients clients, ConfigurationFile file) {
        return ApplyPlanner.plan(file, StateReader.forFile(clients, file.configuration(), prune), prune);
    }

    private void apply(ConfigurationFile file, ApplyPlan plan, PlanReport report) {
        try (Clients clients = Clients.open(cluster, registry);
                Admin slowAdmin = cluster.adminWithTimeout(ChangeRequests.TIMEOUT)) {
            new Execution(clients, slowAdmin, sharesRacks, spec.commandLine(), output.messages())
                    .run(plan)
                    .forEach((resource, reason) ->
                            plan.mistakes().add(new Mistake(file.line(resource, ""), resource + ": " + reason)));
            if (plan.mistakes().isEmpty()) {
                plan.mistakes().addAll(remainingDifferences(clients, file));
            }
        } catch (CommandFailedException | RegistryRefusal e) {
            throw new CommandFailedException(
                    Failures.line(e)
                            + ". Some changes may have been made; run the command again to make the remaining changes",
                    e);
        }
        if (!plan.mistakes().isEmpty()) {
            report.mistakes(plan.mistakes());
            throw new CommandFailedException("the cluster does not match " + fileName()
                    + " yet. Some changes may have been made; run the command again to make the remaining"
                    + " changes");
        }
    }

    /** Reads the cluster again, until it matches the file or every node must have learnt of the changes. */
    private Set<Mistake> remainingDifferences(Clients clients, ConfigurationFile file) {
        long deadline = System.nanoTime() + metadataLag.toNanos();
        while (true) {
            boolean isLast = System.nanoTime() - deadline >= 0;
            ApplyPlan rest = currentPlan(clients, file);
            Set<Mistake> differences = new TreeSet<>(rest.mistakes());
            rest.changes()
                    .forEach(change -> differences.add(
                            new Mistake(file.line(change.resource(), change.property()), "still differs: " + change)));
            if (differences.isEmpty() || isLast) {
                return differences;
            }
            Pause.ofMillis(PAUSE_MS);
        }
    }
}
