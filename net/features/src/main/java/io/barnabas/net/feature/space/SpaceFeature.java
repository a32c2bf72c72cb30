package io.barnabas.net.feature.space;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.api.record.AppendPolicy;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.tasks.RunningTask;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Changes and shows spaces, and refuses the producers of one that is full. {@code SpaceRules} has the other limits. */
public final class SpaceFeature implements Feature {

    private static final String PATH = "/api/v1/spaces";

    private final Broker broker;
    private final AccessControl control;
    private final SpaceBytes bytes;
    private final SpaceUsage usage;
    private @Nullable RunningTask measuring;

    public SpaceFeature(Broker broker, AccessControl control) {
        this.broker = broker;
        this.control = control;
        this.bytes = new SpaceBytes(broker);
        this.usage = new SpaceUsage(broker, broker.quorum(), bytes);
    }

    /** Returns a policy that refuses the clients of a full space. Nodes and operators may still copy records into it. */
    public AppendPolicy before(AppendPolicy others) {
        return (producer, topic, leader, records) -> {
            AppendPolicy.Decision decision = others.decide(producer, topic, leader, records);
            String refusal = bytes.refusal(topic.name());
            boolean isExempt = refusal == null
                    || decision instanceof AppendPolicy.Refuse
                    || PeerRequests.isFromPeer(producer)
                    || decision instanceof AppendPolicy.Copy
                            && producer.access().quietly().allowsCluster(Operation.ALTER);
            return isExempt ? decision : new AppendPolicy.Refuse(Errors.KAFKA_STORAGE_ERROR, refusal);
        };
    }

    @Override
    public void register(Extensions node) {
        PeerCensus census = new PeerCensus(broker, broker.groups());
        broker.groups().setCensus(census);
        node.admin().serve(AdminApis.SPACE_IDS, (_, question) -> census.answer(question));
        node.admin().serve(AdminApis.SPACE_SIZES, AdminHandler.blocking(_ -> bytes.ofThisNode()));
        node.admin()
                .serve(
                        AdminApis.SPACE_REPLACE,
                        AdminHandler.blocking(new SpaceChanges(broker, new Proposals(broker))::replace));
        node.admin()
                .serve(
                        AdminApis.SPACE_LIST,
                        (context, query) -> CompletableFuture.supplyAsync(
                                () -> usage.list(context.access(), query.withUse()), Thread::startVirtualThread));
        node.addPage(PATH, request -> {
            try {
                return Reply.json(ReportJson.write(usage.list(request.access(control), true)));
            } catch (AdminException e) {
                throw new RefusedException(e.status(), e.reason());
            }
        });
        node.findings().add(usage);
        node.metrics().add(() -> CompletableFuture.supplyAsync(usage::metrics, Thread::startVirtualThread));
    }

    @Override
    public void start() {
        measuring = broker.tasks().start(bytes.task(), "spaces");
    }

    @Override
    public void stop() {
        if (measuring != null) {
            var _ = measuring.stop();
        }
    }
}
