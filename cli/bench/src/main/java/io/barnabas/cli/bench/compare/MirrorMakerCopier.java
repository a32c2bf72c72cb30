package io.barnabas.cli.bench.compare;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs MirrorMaker 2 in a process of its own. It copies only records: no heartbeats, groups or ACLs. */
public final class MirrorMakerCopier implements Copier {

    private final String version;
    private final Path libraries;
    private final Map<String, String> settings;

    /** @param settings added to those of MirrorMaker, whose destination cluster has the alias {@code standby} */
    public MirrorMakerCopier(String version, Path libraries, Map<String, String> settings) {
        this.version = version;
        this.libraries = libraries;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "MirrorMaker " + version;
    }

    @Override
    public Copying start(ClusterClient source, ClusterClient standby, String topic, String run, Path directory) {
        Path config = directory.resolve("mirrormaker-" + run + ".properties");
        Path log = directory.resolve("mirrormaker-" + run + ".log");
        try {
            Files.writeString(config, LocalCluster.lines(settings(source, standby, topic, run)));
        } catch (IOException e) {
            throw new CommandFailedException("cannot write MirrorMaker's settings: " + Failures.line(e), e);
        }
        Process process = NodeProcess.launch(
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp",
                        libraries.resolve("*").toString(),
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        config.toString()),
                Map.of(),
                log);
        return new Copying(run + "." + topic, List.of(process.toHandle()), process::destroyForcibly);
    }

    /** @param alias names the source. It is new in each run, since MirrorMaker stores its positions under it. */
    private Map<String, String> settings(ClusterClient source, ClusterClient standby, String topic, String alias) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("clusters", alias + ",standby");
        all.put(alias + ".bootstrap.servers", source.bootstrap());
        all.put("standby.bootstrap.servers", standby.bootstrap());
        all.put(alias + "->standby.enabled", "true");
        all.put(alias + "->standby.topics", topic);
        all.put("tasks.max", Integer.toString(Runtime.getRuntime().availableProcessors()));
        // The producer's default of 16 kB would be an unfair handicap.
        all.put("standby.producer.batch.size", "524288");
        all.put("standby.producer.linger.ms", "10");
        for (String feature : List.of("emit.heartbeats", "emit.checkpoints", "sync.topic.acls")) {
            all.put(feature + ".enabled", "false");
        }
        for (String topics :
                List.of("", "offset-syncs.topic.", "config.storage.", "offset.storage.", "status.storage.")) {
            all.put(topics + "replication.factor", "-1");
        }
        all.putAll(settings);
        return all;
    }
}
