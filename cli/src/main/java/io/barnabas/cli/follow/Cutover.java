package io.barnabas.cli.follow;

import io.barnabas.cli.compare.ComparisonReport;
import io.barnabas.cli.compare.ReadProgress;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.feature.copy.mirror.CopiedTopics;
import io.barnabas.net.feature.copy.mirror.CopiedTopics.Copy;
import io.barnabas.net.feature.copy.mirror.FinalComparison;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/** The end of a move, {@code follow --finish}: copies the rest, compares both clusters, and only then lets clients write here. */
final class Cutover {

    private final ClusterReader source;
    private final ClusterReader here;
    private final Following following;
    private final CopiedTopics topics;
    private final CopiedGroups groups;
    private final Progress progress;
    private final PrintWriter out;

    Cutover(
            ClusterReader source,
            ClusterReader here,
            Following following,
            CopiedTopics topics,
            CopiedGroups groups,
            Progress progress) {
        this.source = source;
        this.here = here;
        this.following = following;
        this.topics = topics;
        this.groups = groups;
        this.progress = progress;
        this.out = progress.out();
    }

    /**
     * Finishes the move, or fails with the copies still closed to clients.
     *
     * @param last the number of offsets at the end of each partition whose records are compared; empty for all
     * @param acceptDifferences whether clients may write even if the clusters differ
     * @param report receives the fields of the result once the clusters are compared, also when they differ
     */
    void run(Optional<Long> last, boolean acceptDifferences, Consumer<Map<String, Object>> report) {
        List<FinalComparison.Partition> partitions = following.awaitEnd().stream()
                .map(one -> new FinalComparison.Partition(
                        one.id(), one.place().start(), one.place().end(), one.mismatch()))
                .toList();
        following.close();
        Set<String> names = new HashSet<>(topics.copies().keySet());
        names.addAll(topics.abandoned().keySet());
        FinalComparison both = new FinalComparison(
                source, new ComparedCluster(here, groups), names, compared(topics.copies()), partitions, last);
        long records = compareRecords(both);
        int groupCount = copyGroups(both);
        both.addTopics(compared(topics.follow(true)), topics.abandoned());

        Comparison comparison = following.trims().explain(both.result());
        ComparisonReport.print(comparison, out);
        boolean opens = acceptDifferences || comparison.isEqual();
        if (opens) {
            here.cluster().get(Copies.open(here.admin(), names));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topics", names.size());
        fields.put("partitions", partitions.size());
        fields.put("groups", groupCount);
        fields.put("comparedRecords", records);
        fields.put("writable", opens);
        fields.put("differences", ComparisonReport.json(comparison));
        report.accept(fields);
        if (!opens) {
            ComparisonReport.requireEqual(
                    comparison,
                    "clients cannot write to this cluster yet. Fix the causes and run this command again,"
                            + " or add --accept-differences. If you delete a copied topic with 'barnabas topic"
                            + " delete', it is copied again, without the records that the source cluster no longer"
                            + " has");
        }
        ComparisonReport.requireEqual(
                comparison, "clients can write to this cluster anyway, because of --accept-differences");
        requireNoLateRecords(partitions, both.sourceEnds());
        out.println("Copied " + Counts.of(names.size(), "topic") + " with " + Counts.of(partitions.size(), "partition")
                + ", and the offsets of " + Counts.of(groupCount, "group") + "; " + Counts.of(records, "record")
                + " compared and equal; clients can write to them");
    }

    private Map<String, FinalComparison.Topic> compared(Map<String, Copy> copies) {
        Map<String, FinalComparison.Topic> compared = new HashMap<>();
        copies.forEach((name, copy) -> compared.put(
                name,
                new FinalComparison.Topic(
                        copy.original().partitions().size(),
                        topics.origin(copy.original()),
                        copy.origin(),
                        copy.settings())));
        return compared;
    }

    /** Returns the number of the records that were compared. */
    private long compareRecords(FinalComparison both) {
        out.println(both.announcement());
        out.flush();
        FinalComparison.Records records =
                both.addRecords(offsets -> new ReadProgress(progress, "Comparing both clusters", offsets));
        if (!records.sampled().isEmpty()) {
            out.println("note: a sample of the keys was compared in these large compacted partitions: "
                    + Following.named(records.sampled()));
        }
        progress.close();
        return records.count();
    }

    /** Copies the last positions, adds them to the comparison, and returns the number of groups. */
    private int copyGroups(FinalComparison both) {
        Set<TopicPartition> partitions = both.compared();
        Map<CopiedItem, Map<TopicPartition, GroupPosition>> all = groups.read((id, _) -> partitions.contains(id));
        groups.copy(all);
        both.addGroups(all);
        return all.size();
    }

    private static void requireNoLateRecords(
            Collection<FinalComparison.Partition> compared, Map<TopicPartition, Long> ends) {
        List<String> late = compared.stream()
                .filter(partition -> ends.getOrDefault(partition.id(), partition.end()) > partition.end())
                .map(partition -> PartitionRef.name(partition.id()))
                .toList();
        if (!late.isEmpty()) {
            throw new CommandFailedException(
                    "clients can now write to this cluster, but a client wrote to the source cluster at"
                            + " the last moment, and those records are missing from these partitions: "
                            + Following.named(late));
        }
    }
}
