package io.barnabas.cli.registry;

import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names a command's schema registry. */
public final class RegistryOptions {
    private static final String SETTING = "schema.registry.url";

    @Option(
            names = "--schema-registry",
            paramLabel = "URL[,URL...]",
            description = "The URL of the schema registry (default: " + SETTING
                    + " in --client-config, otherwise the cluster's own registry).")
    private @Nullable String urls;

    /** Returns a client, which connects with its first request. */
    public RegistryClient open(ClusterClient cluster) {
        return open(cluster, RegistryClient.TIMEOUT);
    }

    /** Returns a client that waits this long for each answer. */
    public RegistryClient open(ClusterClient cluster, Duration timeout) {
        Map<String, Object> settings = cluster.settings();
        String named = urls != null ? urls : settings.getOrDefault(SETTING, "").toString();
        RegistryAddresses given = RegistryAddresses.parse(named);
        return new RegistryClient(
                named.isBlank()
                        ? () -> RegistryAddresses.of(cluster)
                        : () -> {
                            if (urls == null) {
                                cluster.checkProfile();
                            }
                            return given;
                        },
                new RegistryLogin(settings),
                timeout);
    }
}
