package io.barnabas.cli.link;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.admin.message.link.LinkSpec;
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
            description = "A properties file with the TLS and authentication settings for the source cluster, as"
                    + " for Kafka's tools. This cluster stores the password and the contents of the trust"
                    + " store and key store, and never shows them again.")
    private @Nullable Path sourceConfig;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            description = "A topic to mirror, or ^EXPRESSION for all matching topics, including those created"
                    + " later. May be repeated.")
    private @Nullable List<String> topics;

    @Option(
            names = "--all",
            description = "Mirror all topics, including those created later. This is the default for a new link.")
    private boolean all;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "The replication factor of new mirror topics (default: the nodes'"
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
