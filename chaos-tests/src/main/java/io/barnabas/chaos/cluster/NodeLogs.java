package io.barnabas.chaos.cluster;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks the logs of nodes, each of which has the output of all starts of its node. */
public final class NodeLogs {

    private NodeLogs() {}

    /** Returns a judgement that is broken by each node which has logged an internal error. */
    public static Judgement internalErrors(List<ChaosCluster> clusters) {
        return internalErrorsIn(clusters.stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(ChaosNode::wasStarted)
                .map(ChaosNode::log)
                .toList());
    }

    static Judgement internalErrorsIn(List<Path> logs) {
        Findings findings = new Findings("no node logs an internal error");
        for (Path log : logs) {
            // A killed node may leave half a character, which would not be valid in UTF-8.
            try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                lines.filter(line -> line.contains(InternalErrors.LOG_PREFIX))
                        .findFirst()
                        .ifPresent(line -> findings.broken(log + ": " + line, Place.of("cluster")));
                findings.checked();
            } catch (IOException e) {
                findings.undecided("cannot read " + log + ": " + e);
            }
        }
        return findings.judgement();
    }
}
