package io.barnabas.cli.link;

import static java.util.Objects.requireNonNullElse;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkSpec;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.admin.message.link.LinkWords;
import io.barnabas.net.admin.message.link.ReverseMessages.Lost;
import io.barnabas.net.admin.message.link.ReverseMessages.Order;
import io.barnabas.net.admin.message.link.ReverseMessages.Plan;
import io.barnabas.net.admin.message.link.ReverseMessages.PlannedTopic;
import io.barnabas.net.admin.message.link.ReverseMessages.Progress;
import io.barnabas.net.admin.message.link.ReverseMessages.Stage;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Has the old cluster follow the new primary. The old cluster's nodes do the work; this command starts and watches it. */
@Command(
        name = "reverse",
        description = {
            "Make the old primary the standby of this cluster after a failover.",
            "Run this command against the new primary. The old cluster closes its topics to producers,"
                    + " saves the records that the new primary does not have to lost.TOPIC, truncates them, and"
                    + " starts mirroring. If you interrupt the command, the reversal continues; run the command"
                    + " again to wait for it.",
            "--from, --source-config and --topic define the old cluster's new link, whose source is this"
                    + " cluster. By default, that link uses this command's credentials and the topics of the link"
                    + " that failed over."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas link reverse paris --dry-run",
            "  barnabas link reverse paris --old-config paris-admin.properties --source-config lyon.properties"
        })
final class LinkReverseCommand extends ClientCommand implements Runnable {

    private static final long POLL_MS = 150;
    private static final Duration FIRST_REPORT = Duration.ofSeconds(3);
    private static final String KEPT = "The old cluster keeps the records that it removes until they are mirrored back:"
            + " 'barnabas set-aside list' shows them there, and tiered records stay in its remote storage.";

    /**
     * The JSON document.
     *
     * @param topics null when they were not counted, as in a real run without a question
     */
    record Document(String result, @Nullable List<PlannedTopic> topics, List<String> notes, List<Lost> lostTopics) {}

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "LINK", description = "The name of the link that failed over.")
    private String name;

    @Option(
            names = "--old-cluster",
            paramLabel = "HOST[:PORT][,HOST[:PORT]...]",
            description = "The bootstrap servers of the old cluster, at addresses that this command can reach"
                    + " (default: the link's source).")
    private @Nullable String oldCluster;

    @Option(
            names = "--old-config",
            paramLabel = "FILE",
            description = "A client properties file for the old cluster, for a user who may alter that cluster"
                    + " (default: the file that was written when that cluster was secured on this machine,"
                    + " if there is one).")
    private @Nullable Path oldConfig;

    @Option(
            names = "--from",
            paramLabel = "HOST[:PORT][,HOST[:PORT]...]",
            description = "The bootstrap servers of this cluster, at addresses that the old cluster can reach"
                    + " (default: the addresses that the nodes advertise to this command).")
    private @Nullable String from;

    @Mixin
    private DefinitionOptions definition;

    @Option(
            names = "--overwrite",
            paramLabel = "TOPIC",
            description = "A topic that was created separately on each cluster. Its records on the old cluster"
                    + " are saved and then replaced. May be repeated.")
    private List<String> overwritten = new ArrayList<>();

    @Option(
            names = "--timeout",
            defaultValue = "1h",
            converter = Durations.Converter.class,
            paramLabel = "DURATION",
            description = "How long to wait for the old cluster (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    private final List<String> warnings = new ArrayList<>();
    private @Nullable Plan rehearsed;

    @Override
    public void run() {
        if (definition.isContradictory()) {
            throw new ParameterException(spec.commandLine(), "give --all or --topic, not both");
        }
        try (Admin admin = cluster.admin()) {
            AdminApiClient primary = new AdminApiClient(cluster, admin);
            LinkView link = primary.ask(AdminApis.LINK_DESCRIBE, LinkRequest.of(name));
            if (!link.state().equals(LinkView.FAILED_OVER)) {
                throw new CommandFailedException(
                        "link '" + name + "' is " + link.state() + ", so this cluster is a standby;"
                                + " run this command against the new primary, after 'barnabas link failover'");
            }
            Order order = new Order(
                    link, cluster.get(admin.describeCluster().clusterId()), linkSpec(link), overwritten, false);
            ClusterClient old = old(link);
            try (Admin oldAdmin = connect(old)) {
                reverse(primary, identified(old, oldAdmin, link), order, old);
            }
        }
    }

    private LinkSpec linkSpec(LinkView link) {
        PrintWriter err = spec.commandLine().getErr();
        LinkSpec given =
                definition.spec(from != null ? from : cluster.atSeveralNodes().bootstrap(), false, err);
        Map<String, String> settings = given.settings();
        if (settings == null) {
            cluster.options().requireLoginInFile();
        }
        Optional<Path> ownLogin = cluster.loginFile();
        if (settings == null && ownLogin.isPresent()) {
            settings = SourceConfig.read(ownLogin.get(), err);
            err.println("note: the old cluster's link will store the credentials from " + ownLogin.get()
                    + "; use --source-config to store different credentials");
        }
        return new LinkSpec(
                given.id(),
                given.addresses(),
                settings,
                requireNonNullElse(given.topics(), link.selection()),
                given.replicationFactor(),
                false);
    }

    private ClusterClient old(LinkView link) {
        ClusterClient old =
                new ClusterClient(oldCluster != null ? oldCluster : String.join(",", link.addresses()), oldConfig);
        if (oldCluster == null && old.loginFile().isEmpty() && !link.security().equals("PLAINTEXT")) {
            throw new CommandFailedException("the old cluster expects " + link.security()
                    + "; provide credentials with --old-config FILE, because the link's password never"
                    + " leaves the nodes");
        }
        return old;
    }

    private static Admin connect(ClusterClient old) {
        try {
            return old.admin();
        } catch (CommandFailedException e) {
            if (e.getCause() != null) {
                throw e;
            }
            throw new CommandFailedException(
                    "the old cluster does not answer at " + old.bootstrap()
                            + "; start it, or give its address with --old-cluster. If it is gone, create a new"
                            + " standby with 'barnabas link create' there",
                    e);
        }
    }

    /** Makes sure that the order, which has a password, goes to the link's source, and that this can follow. */
    private static AdminApiClient identified(ClusterClient old, Admin admin, LinkView link) {
        String found = old.get(admin.describeCluster().clusterId());
        if (!link.sourceClusterId().equals(found)) {
            throw new CommandFailedException("cluster " + found + " answers at " + old.bootstrap() + ", but link '"
                    + link.name() + "' has mirrored cluster " + link.sourceClusterId()
                    + "; give its address with --old-cluster. If it is gone, create a new standby with"
                    + " 'barnabas link create' there");
        }
        AdminApiClient links = new AdminApiClient(old, admin);
        try {
            links.ask(AdminApis.LINK_LIST, LinkRequest.of(""));
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    "the old cluster cannot follow: " + e.getMessage()
                            + ". Any other cluster can become the standby with 'barnabas link create' there",
                    e);
        }
        return links;
    }

    private void reverse(AdminApiClient primary, AdminApiClient old, Order order, ClusterClient oldClient) {
        String oldName = "the old cluster at " + oldClient.bootstrap();
        PrintWriter messages = output.messages();
        problems(primary).forEach(problem -> warn("Before the failover: " + LinkWords.text(problem)));
        if (!confirmation.proceed(() ->
                rehearse(old, order, oldName).stream().map(oldClient::advise).toList())) {
            print("planned", Optional.ofNullable(rehearsed).map(Plan::notes).orElse(List.of()), List.of());
            return;
        }
        Plan plan = old.ask(AdminApis.LINK_REVERSE, LinkRequest.of(name, order));
        messages.println(
                (plan.hadBegun() ? "The reversal was started earlier on " : "Closed the topics of ") + oldName);
        if (rehearsed == null) {
            plan.notes().stream().map(oldClient::advise).forEach(messages::println);
            messages.println(oldClient.advise(KEPT));
        }
        messages.flush();
        Progress end = await(old, oldClient);
        primary.ask(
                AdminApis.LINK_FORGET_FORK_OFFSETS,
                LinkRequest.of(name, order.link().id()));
        for (Lost lost : end.lostTopics()) {
            messages.println(lost.lostTopic() + " on the old cluster has "
                    + (lost.records() == null ? "the records" : Words.count(lost.records(), "record")) + " saved from "
                    + lost.topic());
        }
        if (end.lostTopics().isEmpty()) {
            boolean hasGap = problems(old).stream().anyMatch(problem -> problem.kind() == LinkProblem.Kind.GAP);
            messages.println(hasGap ? "No records were saved" : "No records had to be saved");
        }
        end.problems().stream().map(oldClient::advise).forEach(this::warn);
        messages.println("Reversed link " + name + ": " + oldName + " follows this cluster, and has verified "
                + Words.count(end.partitions(), "partition"));
        messages.println(
                oldClient.advise("The link is now on the old cluster: run 'barnabas link status " + name + "'"));
        print("applied", plan.notes(), end.lostTopics());
    }

    private List<LinkStatus.Problem> problems(AdminApiClient links) {
        return links.ask(AdminApis.LINK_STATUS, LinkRequest.of(name, LinkStatus.Query.ANY))
                .links()
                .getFirst()
                .problems();
    }

    private void warn(String problem) {
        warnings.add(problem);
        spec.commandLine().getErr().println("warning: " + Controls.shown(problem));
    }

    private List<String> rehearse(AdminApiClient old, Order order, String oldName) {
        Plan plan = old.ask(AdminApis.LINK_REVERSE, LinkRequest.of(name, order.rehearsal()));
        if (plan.hadBegun()) {
            return confirmation.isDryRun()
                    ? List.of("The reversal was started earlier on " + oldName + ".")
                    : List.of();
        }
        rehearsed = plan;
        List<String> lines = new ArrayList<>();
        lines.add("This closes " + Words.count(plan.topics().size(), "topic") + " of " + oldName
                + " to producers, aborts their open transactions, and makes them follow this cluster.");
        List<String> unchanged = new ArrayList<>();
        for (PlannedTopic topic : plan.topics()) {
            String atLeast = topic.uncounted() > 0 ? "at least " : "";
            if (topic.truncated() == 0 && topic.uncounted() == 0) {
                unchanged.add(topic.name());
            } else {
                lines.add(topic.name() + ": truncates " + atLeast + Words.count(topic.truncated(), "record")
                        + ", after saving " + atLeast + topic.saved() + " of them to " + topic.lostTopic() + ".");
            }
        }
        if (!unchanged.isEmpty()) {
            lines.add("No records to save or truncate: " + Words.some(unchanged) + ".");
        }
        lines.addAll(plan.notes());
        if (unchanged.size() < plan.topics().size()) {
            lines.add(KEPT);
        }
        return lines;
    }

    private Progress await(AdminApiClient old, ClusterClient oldClient) {

        PrintWriter err = spec.commandLine().getErr();
        long begunNs = System.nanoTime();
        Duration reportAt = FIRST_REPORT;
        while (true) {
            Progress progress = old.ask(AdminApis.LINK_REVERSE_PROGRESS, LinkRequest.of(name));
            Duration waited = Duration.ofNanos(System.nanoTime() - begunNs);
            if (progress.stage() == Stage.FOLLOWING) {
                return progress;
            }
            if (waited.compareTo(timeout) > 0) {
                throw new CommandFailedException("timed out waiting for " + oldClient.advise(describe(progress))
                        + ". The old cluster continues in the background; run this command again to wait for it");
            }
            if (waited.compareTo(reportAt) > 0) {
                err.println(
                        "still waiting after " + waited.toSeconds() + " s for " + oldClient.advise(describe(progress)));
                err.flush();
                reportAt = waited.plus(FIRST_REPORT).plus(waited.dividedBy(10));
            }
            Pause.ofMillis(POLL_MS);
        }
    }

    private static String describe(Progress progress) {
        String partitions = progress.done() + " of " + Words.count(progress.partitions(), "partition");
        String work = switch (progress.stage()) {
            case SAVING -> "save and truncate (" + partitions + ", " + Words.size(progress.savedBytes()) + " saved)";
            case VERIFYING, FOLLOWING -> "verify its records (" + partitions + ")";
            case COPYING -> "copy back the records below the fork offsets (" + partitions + ")";
        };
        return "the old cluster to " + work
                + (progress.problems().isEmpty() ? "" : ": " + String.join(" ", progress.problems()));
    }

    private void print(String result, List<String> notes, List<Lost> lost) {
        if (output.isJson()) {
            List<String> all = Stream.concat(notes.stream(), warnings.stream()).toList();
            Document document = new Document(result, rehearsed == null ? null : rehearsed.topics(), all, lost);
            Output.json(spec.commandLine().getOut(), ReportJson.fields(document));
        }
    }
}
