package io.barnabas.cli.restore;

import io.barnabas.cli.compare.ComparisonReport;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Difference;
import io.barnabas.net.feature.backup.read.Gap;
import io.barnabas.net.feature.backup.read.PartitionBackup;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The report of a restore: a row for each partition, with what it has and lacks, and the sums. */
record RestoreReport(RestorePlan plan, Restoration.Done done, Notes notes, boolean isDryRun) {

    /** The gaps of one partition that a table names. */
    private static final int NAMED_GAPS = 3;

    void print(Output output, PrintWriter out) {
        boolean isJson = output.format() == Output.Format.JSON;
        Set<CopiedItem> differing =
                done.comparison().unexpected().stream().map(Difference::item).collect(Collectors.toSet());
        List<Map<String, Object>> rows = new ArrayList<>();
        for (RestorePlan.Topic topic : plan.topics()) {
            for (int partition = 0; partition < topic.partitions(); partition++) {
                CopiedItem item = CopiedItem.partition(new TopicPartition(topic.name(), partition));
                rows.add(row(topic, partition, differing.contains(item), isJson));
            }
        }
        if (isJson) {
            Map<String, Object> all = new LinkedHashMap<>();
            all.put("dryRun", isDryRun);
            all.put("storageId", plan.source().id());
            all.put("clusterId", plan.source().clusterId());
            all.put("metadataAsOf", metadataTime().orElse(null));
            all.put("partitions", rows);
            all.putAll(counts());
            all.put("bytes", done.bytes());
            all.put("differences", ComparisonReport.json(done.comparison()));
            all.put("notes", notes.all());
            output.one(out, all);
        } else {
            output.rows(out, rows);
            out.println();
            ComparisonReport.print(done.comparison(), out);
            out.println(summary());
        }
    }

    private static Map<String, Object> row(RestorePlan.Topic topic, int partition, boolean differs, boolean isJson) {
        Optional<PartitionBackup> backup =
                topic.records().isEmpty() ? Optional.empty() : Optional.of(topic.backup(partition));
        List<Gap> gaps = new ArrayList<>(backup.isPresent() ? topic.gaps(partition) : List.of());
        if (differs) {
            gaps.addFirst(new Gap(
                    topic.within(partition, 0),
                    Gap.UNKNOWN,
                    Gap.Kind.LOST,
                    "the restored data differs from the backup"));
        }
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("topic", topic.name());
        row.put("partition", partition);
        row.put("start", backup.map(PartitionBackup::startOffset).orElse(0L));
        row.put("end", backup.map(PartitionBackup::endOffset).orElse(0L));
        row.put(
                "asOf",
                backup.map(PartitionBackup::uploadedMs)
                        .filter(uploadedMs -> uploadedMs > 0)
                        .map(uploadedMs -> Notes.time(
                                Math.min(uploadedMs, topic.mark().untilMs().orElse(Long.MAX_VALUE))))
                        .orElse(null));
        if (isJson) {
            row.put("tiered", backup.isPresent());
            row.put("missing", gaps.stream().map(RestoreReport::fields).toList());
        } else {
            row.put("missing", backup.isEmpty() ? "all: not tiered" : inWords(gaps));
        }
        return row;
    }

    private static Map<String, Object> fields(Gap gap) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("start", gap.from());
        fields.put("end", gap.to() == Gap.UNKNOWN ? null : gap.to());
        fields.put("lost", gap.isLoss());
        fields.put("reason", gap.reason());
        return fields;
    }

    private static String inWords(List<Gap> gaps) {
        return gaps.isEmpty()
                ? "-"
                : gaps.stream().limit(NAMED_GAPS).map(Gap::toString).collect(Collectors.joining("; "))
                        + (gaps.size() > NAMED_GAPS
                                ? "; " + (gaps.size() - NAMED_GAPS) + " more in --output json"
                                : "");
    }

    /** The time of the oldest metadata backup that was used. */
    private Optional<String> metadataTime() {
        return Stream.concat(
                        plan.cluster().stream(),
                        plan.topics().stream().flatMap(topic -> topic.stored().backup().stream()))
                .map(backup -> backup.name().timeMs())
                .min(Long::compare)
                .map(Notes::time);
    }

    private Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("topics", (long) plan.topics().size());
        counts.put("groups", (long) done.groups());
        plan.cluster().ifPresent(backup -> {
            counts.put(
                    "users",
                    backup.all(BackupEntry.Credential.class).stream()
                            .map(BackupEntry.Credential::user)
                            .distinct()
                            .count());
            counts.put("quotas", (long) backup.all(BackupEntry.Quota.class).size());
            counts.put(
                    "acls",
                    done.hasAcls() ? (long) backup.all(BackupEntry.Acl.class).size() : 0);
        });
        return counts;
    }

    private String summary() {
        String things = counts().entrySet().stream()
                .map(count -> Counts.of(
                        count.getValue(), count.getKey().replaceFirst("s$", "").replace("acl", "ACL")))
                .collect(Collectors.joining(", "));
        double megabytes = done.bytes() / 1e6;
        return (isDryRun ? "Would restore " : "Restored ") + things + " from "
                + plan.source().id()
                + metadataTime().map(time -> ", with the metadata from " + time).orElse("")
                + (isDryRun
                        ? String.format(Locale.ROOT, ": %,.1f MB. Nothing was changed.", megabytes)
                        : String.format(
                                Locale.ROOT,
                                ": %,.1f MB in %.1f s. %s Clients can write.",
                                megabytes,
                                done.copying().toMillis() / 1e3,
                                isComplete()
                                        ? "The restored data was read back and compared with the backup."
                                        : "The restore is incomplete."));
    }

    private boolean isComplete() {
        return shortfall().isEmpty() && done.comparison().isEqual();
    }

    /** Fails the command, although it has done what it could, unless all that was uploaded is back. */
    void requireComplete() {
        shortfall().ifPresent(why -> {
            throw new CommandFailedException(why);
        });
        ComparisonReport.requireEqual(
                done.comparison(),
                isDryRun
                        ? "a real restore would have the same problems"
                        : "the topics are writable. Correct the settings and group offsets manually;"
                                + " if records differ, restore the topic again with --topic and --as");
    }

    private Optional<String> shortfall() {
        List<String> damaged = new ArrayList<>();
        for (RestorePlan.Topic topic : plan.topics()) {
            for (int partition = 0; partition < topic.records().size(); partition++) {
                if (topic.gaps(partition).stream().anyMatch(Gap::isLoss)) {
                    damaged.add(PartitionRef.name(new TopicPartition(topic.name(), partition)));
                }
            }
        }
        boolean isCertain = plan.topics().stream()
                .flatMap(topic -> topic.backups().stream())
                .anyMatch(backup -> backup.archivedObjects().isEmpty()
                        && backup.gaps().stream().anyMatch(Gap::isLoss));
        List<String> failures = notes.failures();
        if (!damaged.isEmpty() && (isCertain || failures.isEmpty())) {
            if (plan.topics().stream()
                    .flatMap(topic -> topic.backups().stream())
                    .flatMap(backup -> backup.gaps().stream())
                    .anyMatch(gap -> gap.kind() == Gap.Kind.COMPACTED)) {
                return Optional.of(
                        "records of " + Notes.named(damaged)
                                + " are missing. The backup keeps compacted records only for storage.backup.retention.ms, and only from feature level 10 on");
            }
            return Optional.of((isCertain
                            ? "the remote storage has lost records of "
                            : "the remote storage may have lost records of ")
                    + Notes.named(damaged));
        }
        return failures.stream()
                .findFirst()
                .map(first -> first
                        + (failures.size() > 1
                                ? " (and " + Counts.of(failures.size() - 1, "more problem") + " above)"
                                : ""));
    }
}
