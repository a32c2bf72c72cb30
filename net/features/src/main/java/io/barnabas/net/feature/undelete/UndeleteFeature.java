package io.barnabas.net.feature.undelete;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.api.record.AppendPolicy;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.tasks.RunningTask;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Keeps the replicas of deleted topics for a day, and brings such a topic back. */
public final class UndeleteFeature implements Feature {

    private final Broker broker;
    private final KeptReplicas replicas;
    private final StoredMarkers markers;
    private final DeletedTopicRequests requests;
    private final List<RunningTask> tasks = new ArrayList<>();

    public UndeleteFeature(Broker broker) {
        this.broker = broker;
        this.replicas = new KeptReplicas(broker, broker.quorum(), broker.partitions());
        this.markers = new StoredMarkers(broker, broker.quorum());
        this.requests = new DeletedTopicRequests(broker, new Proposals(broker));
    }

    /** Returns a policy under which no producer begins a transaction before the earlier ones have their markers. */
    public AppendPolicy before(AppendPolicy others) {
        return (producer, topic, leader, records) ->
                broker.image().keptTopics().markers().containsKey(leader.partitionId())
                        ? new AppendPolicy.Refuse(Errors.NOT_LEADER_OR_FOLLOWER, null)
                        : others.decide(producer, topic, leader, records);
    }

    @Override
    public void register(Extensions node) {
        node.admin().serve(AdminApis.KEPT_REPLICAS, AdminHandler.blocking(replicas::of));
        node.admin().serve(AdminApis.TOPIC_UNDELETE, AdminHandler.blocking(requests::undelete));
        node.admin().serve(AdminApis.TOPIC_ERASE, AdminHandler.blocking(requests::erase));
        node.admin()
                .serve(
                        AdminApis.DELETED_TOPICS,
                        (context, _) -> CompletableFuture.supplyAsync(
                                () -> requests.list(context.access()), Thread::startVirtualThread));
    }

    @Override
    public void start() {
        tasks.add(broker.tasks().start(replicas.task(), "deleted-topics"));
        tasks.add(broker.tasks().start(markers.task(), "stored-markers"));
    }

    @Override
    public void stop() {
        for (RunningTask task : tasks) {
            var _ = task.interrupt();
        }
    }
}
