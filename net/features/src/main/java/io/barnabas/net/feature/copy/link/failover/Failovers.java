package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.net.admin.message.link.DrainOrder;
import io.barnabas.net.admin.message.link.DrainProgress;
import io.barnabas.net.admin.message.link.FailoverOrder;
import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.LedMirror;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.status.LinkCheckpoints;
import io.barnabas.tasks.TaskRunner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers a node's requests about failovers. Its methods block. */
public final class Failovers implements AutoCloseable {

    private final MirrorLeaders leaders;
    private final Failover failover;
    private final Drains drains;

    /**
     * Starts to look for drains that were interrupted.
     *
     * @param fetchersStopped completes when this node appends nothing more for the paused link of that name
     * @param synchronizer copies all but the records of the link of that name, in a round that begins after the call
     */
    public Failovers(
            ReplicaAccess broker,
            MetadataQuorum quorum,
            TaskRunner tasks,
            Function<String, CompletableFuture<Void>> fetchersStopped,
            Function<String, CompletableFuture<SyncReport>> synchronizer) {
        this.leaders = new MirrorLeaders(broker, quorum, fetchersStopped);
        this.failover = new Failover(broker, new LinkCalls(quorum), new LinkCheckpoints(broker, quorum), leaders);
        this.drains = new Drains(broker, quorum, tasks, failover, synchronizer);
    }

    public FailoverReport failOver(String link, FailoverOrder order) {
        return failover.run(link, order);
    }

    public DrainProgress drain(String link, DrainOrder order) {
        return drains.begin(link, order);
    }

    public DrainProgress.Lookup drainProgress(String link, UUID id) {
        return new DrainProgress.Lookup(drains.progress(link, id).orElse(null));
    }

    public LedMirror.Answer ledPartitions(String link, LedMirror.Question question) {
        return leaders.answer(link, question);
    }

    @Override
    public void close() {
        drains.close();
    }
}
