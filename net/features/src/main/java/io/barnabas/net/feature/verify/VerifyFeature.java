package io.barnabas.net.feature.verify;

import io.barnabas.log.ScrubConfig;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.common.rules.DifferingReplicas;
import io.barnabas.net.common.text.Words;
import io.barnabas.tasks.RunningTask;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Registers the requests that compare and replace replicas, and reports the differences that are stored. */
public final class VerifyFeature implements Feature {
    private final Broker broker;
    private final PartitionVerifier verifier;
    private final RequestedVerifications requested;
    private @Nullable RunningTask background;

    public VerifyFeature(Broker broker) {
        this.broker = broker;
        this.verifier = new PartitionVerifier(broker, broker.quorum());
        this.requested = new RequestedVerifications(verifier);
    }

    @Override
    public void register(Extensions node) {
        node.admin()
                .serve(
                        AdminApis.REPLICA_DIGESTS,
                        AdminHandler.blocking(new LocalDigests(broker, broker.partitions())::read));
        node.admin()
                .serve(
                        AdminApis.REPLACE_REPLICA,
                        AdminHandler.blocking(new ReplicaReplacement(broker, broker.partitions(), verifier)::replace));
        node.admin().serve(AdminApis.VERIFY_PARTITION, (context, request) -> {
            if (!context.access().allowsTopic(Operation.READ, request.topic())) {
                throw AdminException.denied("you may not read topic '" + request.topic() + "'");
            }
            return AdminHandler.blocking(requested::poll).handle(context, request);
        });
        node.addFindings(_ -> findings(broker.image()));
    }

    private static List<Finding> findings(MetadataImage image) {
        TreeMap<String, UUID> partitions = new TreeMap<>();
        DifferingReplicas.partitions(image).forEach(id -> partitions.put(PartitionVerifier.name(image, id), id));
        if (partitions.isEmpty()) {
            return List.of();
        }
        List<String> names = List.copyOf(partitions.keySet());
        return List.of(new Finding(
                Severity.ERROR,
                Finding.Kind.REPLICAS_DIFFER,
                "The replicas of " + Words.some(names) + " differ, so what consumers read depends on the leader. In "
                        + names.getFirst() + ", "
                        + DifferingReplicas.of(image, partitions.firstEntry().getValue())
                                .orElseThrow() + ".",
                "Run 'barnabas partition verify " + names.getFirst()
                        + "', and see docs/operate/recover/replicas-differ.md",
                List.of(),
                names));
    }

    @Override
    public void start() {
        ScrubConfig scrub = broker.partitions().scrubConfig();
        if (scrub.bytesPerSecond() > 0) {
            background = broker.tasks()
                    .start(
                            new BackgroundVerification(broker, broker.partitions(), verifier, scrub.intervalMs())
                                    .task(),
                            "verify-replicas");
        }
    }

    @Override
    public void stop() {
        requested.close();
        if (background != null) {
            var _ = background.interrupt();
        }
    }
}
