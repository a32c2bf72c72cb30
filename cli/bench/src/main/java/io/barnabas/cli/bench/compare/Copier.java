package io.barnabas.cli.bench.compare;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A way to copy a topic from one cluster to another, for {@link LinkRun}. */
public interface Copier {

    /** A link of the standby cluster. */
    Copier LINK = new Copier() {
        @Override
        public String name() {
            return "link";
        }

        @Override
        public Copying start(ClusterClient source, ClusterClient standby, String topic, String run, Path directory) {
            UUID id = UUID.randomUUID();
            LinkSpec spec =
                    new LinkSpec(id, List.of(source.bootstrap().split(",")), Map.of(), List.of(topic), null, false);
            AdminApiClient.ask(standby, AdminApis.LINK_CREATE, LinkRequest.of(run, spec));
            return new Copying(
                    topic,
                    List.of(),
                    () -> AdminApiClient.ask(standby, AdminApis.LINK_DELETE, LinkRequest.of(run, id)));
        }
    };

    /**
     * A copying that has begun.
     *
     * @param topic the name of the copy
     * @param processes the processes that work for it beside the nodes
     */
    record Copying(String topic, List<ProcessHandle> processes, Runnable stop) {}

    String name();

    /**
     * Begins to copy a topic from its start.
     *
     * @param run a word that no other copying between these clusters has had
     * @param directory for files
     */
    Copying start(ClusterClient source, ClusterClient standby, String topic, String run, Path directory);
}
