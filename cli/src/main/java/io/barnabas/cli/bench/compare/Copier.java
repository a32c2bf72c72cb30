package io.barnabas.cli.bench.compare;

import io.barnabas.cli.link.LinkClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.feature.copy.link.message.LinkChange;
import io.barnabas.net.feature.copy.link.message.LinkRequest;
import io.barnabas.net.feature.copy.link.message.LinkRequest.Action;
import io.barnabas.net.feature.copy.link.message.LinkSpec;
import io.barnabas.net.feature.copy.link.message.LinkView;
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
            LinkClient.ask(standby, LinkRequest.of(Action.CREATE, run, spec), LinkChange.class);
            return new Copying(
                    topic,
                    List.of(),
                    () -> LinkClient.ask(standby, LinkRequest.of(Action.DELETE, run, id), LinkView.All.class));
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
