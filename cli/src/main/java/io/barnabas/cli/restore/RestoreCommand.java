package io.barnabas.cli.restore;

import io.barnabas.cli.config.TypedValue;
import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.From;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.backup.read.BackupStore;
import io.barnabas.net.feature.backup.read.StoredCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Brings topics, or a whole cluster, back from a cluster's remote storage. */
@Command(
        name = "restore",
        description = {
            "Restore tiered topics, or a whole cluster, from a backup in remote storage.",
            "A whole cluster can be restored only into an empty cluster. Every record keeps its offset,"
                    + " and group offsets are restored. The backup is never modified. If the restore is interrupted,"
                    + " run the same command to resume it. Finally, the command reads the restored data back. The"
                    + " exit code is 1 if that data differs from the backup, or if anything that was backed up is"
                    + " lost or rejected."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas restore s3://bucket/prefix --dry-run",
            "  barnabas restore s3://bucket/prefix",
            "  barnabas restore azure://account/container/prefix",
            "  barnabas restore gs://bucket/prefix",
            "  barnabas restore file:///mnt/backup --topic orders",
            "  barnabas restore s3://bucket/prefix --topic orders --as orders-then --until 2026-12-01T08:00"
        })
public final class RestoreCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(paramLabel = "URL", description = "The storage.url of the cluster that wrote the backup.")
    private String url;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "Restore only this topic, even if it was deleted. Use TOPIC/ID if several topics have"
                    + " had the same name. May be repeated.")
    private List<String> topics = List.of();

    @Option(
            names = "--as",
            paramLabel = "NEW",
            description = "Restore the topic under this name. Requires exactly one --topic.")
    private @Nullable String newName;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = From.TimeConverter.class,
            description = "Restore the data as of this time, such as '2026-12-01 08:00' (UTC).")
    private From.@Nullable Time until;

    @Option(
            names = "--dry-run",
            description = "Read and check the backup, check the target cluster if it is reachable, and report"
                    + " what would be restored.")
    private boolean dryRun;

    @Option(
            names = "--backup-only",
            description = "With --dry-run: do not contact a cluster. Use this option to check the backup of a"
                    + " running cluster. Without --until, a stale backup fails the check.")
    private boolean backupOnly;

    @Option(
            names = "--quick",
            description = "Like --backup-only, but check only that all objects exist and have the expected"
                    + " sizes. No records are downloaded.")
    private boolean quick;

    @Option(
            names = "--cluster",
            paramLabel = "STORAGE_ID",
            description = "The backup directory of the cluster to restore, if several clusters share the URL.")
    private @Nullable String storageId;

    @Option(
            names = "--accept-rollback",
            description = "Use the backup even if a clone or an older copy of the cluster may have written it.")
    private boolean acceptsRollback;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "The number of replicas of each partition (default: as in the backup, limited to the"
                    + " number of nodes).")
    private @Nullable Short replicas;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "Override a setting of the restored topics. May be repeated.")
    private Map<String, String> configs = new LinkedHashMap<>();

    private MetadataLag lag = MetadataLag.USUAL;

    /** For tests, in which a refusal is known to be final. */
    void assume(MetadataLag lag) {
        this.lag = lag;
    }

    @Override
    public void run() {
        RestoreRequest request = request();
        StorageUrl source = source();
        Progress progress = new Progress(spec.commandLine());
        Notes notes = new Notes(progress);
        RestoreBackoff retries = new RestoreBackoff(notes);
        RestoreReport report;
        Optional<Admin> admin = backupOnly || quick ? Optional.empty() : connect(notes);
        try (progress) {
            Optional<TargetCluster> target =
                    admin.map(connected -> new TargetCluster(cluster, connected, retries, lag));
            long listedMs = System.currentTimeMillis();
            BackupStore store = BackupStore.open(source, retries);
            StoredCluster stored = SourceCluster.find(source, store, request, target, backupOnly || quick, notes);
            SourceChecks checks = new SourceChecks(stored, request.untilMs().orElse(Long.MAX_VALUE), notes);
            if (!acceptsRollback) {
                checks.requireNoObjection();
                checks.requireNoRollback();
            }
            RestorePlan plan = new RestorePlanner(stored, request, notes).plan(store.root(), target);
            if (dryRun && until == null && (backupOnly || quick || DryRun.isOnOriginal(plan, target))) {
                checks.noteStale(plan.topics(), listedMs);
            }
            Restoration.Done done = dryRun
                    ? DryRun.of(plan, request, target, notes).run(!quick)
                    : Restoration.run(plan, request, target.orElseThrow(), notes);
            report = new RestoreReport(plan, done, notes, dryRun);
        } catch (IOException | UncheckedIOException e) {
            throw new CommandFailedException(source + " cannot be read: " + Failures.line(e), e);
        } finally {
            admin.ifPresent(Admin::close);
        }
        if (quick) {
            notes.add("--quick checked only the sizes of the objects, not their checksums, and did not"
                    + " contact a cluster");
        }
        report.print(output, spec.commandLine().getOut());
        spec.commandLine().getOut().flush();
        report.requireComplete();
    }

    /** Connects to the cluster; empty when none answers and this is a dry run. */
    private Optional<Admin> connect(Notes notes) {
        Optional<Admin> admin = Optional.empty();
        try {
            admin = Optional.of(cluster.admin());
            // A cluster that does not answer now is more likely the wrong one than away.
            cluster.get(admin.get().describeCluster().clusterId());
            return admin;
        } catch (CommandFailedException e) {
            admin.ifPresent(Admin::close);
            if (!dryRun || e.isCausedBy(AuthenticationException.class)) {
                throw e;
            }
            notes.add("only the backup was checked, because no cluster answers at " + cluster.bootstrap());
            return Optional.empty();
        }
    }

    private StorageUrl source() {
        try {
            return StorageUrl.parse(url);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), Causes.message(e), e);
        }
    }

    private RestoreRequest request() {
        RestoreRequest request = new RestoreRequest(
                topics.stream().distinct().toList(),
                Optional.ofNullable(newName),
                until == null ? OptionalLong.empty() : OptionalLong.of(until.epochMs()),
                Optional.ofNullable(storageId),
                Optional.ofNullable(replicas),
                TypedValue.all(configs));
        require(dryRun || !(backupOnly || quick), "--backup-only and --quick need --dry-run");
        require(newName == null || request.topics().size() == 1, "--as needs exactly one --topic");
        require(
                Set.copyOf(request.names()).size() == request.topics().size(),
                "two topics would be restored under the same name; restore them separately, with --as");
        require(replicas == null || replicas > 0, "--replication-factor must be at least 1");
        require(
                !request.configs().containsKey(Copies.FOLLOWS),
                Copies.FOLLOWS + " cannot be overridden, because the restore sets it");
        request.configs().keySet().stream()
                .filter(key -> !TopicConfigs.all().containsKey(key))
                .forEach(key -> require(false, TopicConfigs.unknown(key)));
        requireValid(request);
        return request;
    }

    /** Refuses the values that every cluster would refuse, so that a dry run finds them without one. */
    private static void requireValid(RestoreRequest request) {
        request.configs()
                .forEach((key, value) -> Objects.requireNonNull(
                                TopicConfigs.all().get(key))
                        .validationError(value)
                        .ifPresent(error -> {
                            throw new CommandFailedException("--config " + error);
                        }));
        try {
            request.newName().ifPresent(Topic::validate);
        } catch (InvalidTopicException e) {
            throw new CommandFailedException("--as: " + Failures.line(e), e);
        }
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
