package io.barnabas.chaos.run.load;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks with which every kind of run ends. A node's log has the output of all its starts. */
public final class Inspections {

    private static final Pattern INTERNAL_ERROR = Pattern.compile(InternalErrors.LOG_PREFIX, Pattern.LITERAL);
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("java.lang.OutOfMemoryError", Pattern.LITERAL);

    /** A node logs this when it stores the finding {@code replicas_differ}, which may be gone by the end of the run. */
    private static final Pattern DIFFERENCE = Pattern.compile(Verification.DIFFERENCE_LOG.replace("{}", "\\S+"));

    private Inspections() {}

    /** Compares the replicas of a healthy cluster whose clients have stopped, and the result with the cluster's own. */
    public static void compareReplicas(ChaosCluster cluster, Recorder recorder) throws InterruptedException {
        Fact.Checked comparison = ReplicaComparison.of(cluster);
        recorder.note(comparison);
        if (comparison.broken() == 0) {
            recorder.note(falseAlarms(logs(cluster)));
        }
    }

    /** Records the reasons why the clusters have not recovered, if any, and searches their logs. */
    public static void finish(List<ChaosCluster> clusters, Collection<String> unresolved, Recorder recorder) {
        recorder.note(Inspection.RECOVERY.found(1, unresolved));
        List<Path> logs =
                clusters.stream().flatMap(cluster -> logs(cluster).stream()).toList();
        recorder.note(search(Inspection.PROCESSES, OUT_OF_MEMORY, logs));
        recorder.note(internalErrors(logs));
    }

    static Fact.Checked falseAlarms(List<Path> logs) {
        return search(Inspection.FALSE_ALARMS, DIFFERENCE, logs);
    }

    static Fact.Checked internalErrors(List<Path> logs) {
        return search(Inspection.INTERNAL_ERRORS, INTERNAL_ERROR, logs);
    }

    private static List<Path> logs(ChaosCluster cluster) {
        return cluster.nodes().stream()
                .filter(ChaosNode::wasStarted)
                .map(ChaosNode::log)
                .toList();
    }

    private static Fact.Checked search(Inspection inspection, Pattern violation, List<Path> logs) {
        Findings findings = new Findings(inspection.promise());
        for (Path log : logs) {
            // A killed node may leave half a character, which would not be valid in UTF-8.
            try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                lines.filter(violation.asPredicate())
                        .findFirst()
                        .ifPresent(line -> findings.broken(log + ": " + line, Place.of("cluster")));
                findings.checked();
            } catch (IOException e) {
                findings.undecided("cannot read " + log + ": " + e);
            }
        }
        return findings.judgement().fact();
    }
}
