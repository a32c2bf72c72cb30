package io.barnabas.cli.link;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.link.message.LinkSpec;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code link create} and {@code link update} share. */
final class DefinitionOptions {

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description =
                    "How to log in to the source, as for Kafka's own tools. The cluster stores the password and the"
                            + " content of the trust and key stores, and never shows them again.")
    private @Nullable Path sourceConfig;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "A topic, or ^EXPRESSION for all that match, also those created later. May be given several"
                    + " times.")
    private @Nullable List<String> topics;

    @Option(names = "--all", description = "Every topic, also those created later. A new link has this by default.")
    private boolean all;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "Replicas of each partition of a new mirror topic (default: the nodes'"
                    + " default.replication.factor).")
    private @Nullable Integer replicationFactor;

    boolean isEmpty() {
        return sourceConfig == null && topics == null && !all && replicationFactor == null;
    }

    boolean isContradictory() {
        return all && topics != null;
    }

    /** @param from the source's addresses; null keeps them */
    LinkSpec spec(@Nullable String from, boolean isDryRun, PrintWriter err) {
        return new LinkSpec(
                UUID.randomUUID(),
                from == null
                        ? null
                        : List.of(new ClusterClient(from).bootstrap().split(",")),
                sourceConfig == null ? null : SourceConfig.read(sourceConfig, err),
                all ? List.of() : topics,
                replicationFactor,
                isDryRun);
    }
}
