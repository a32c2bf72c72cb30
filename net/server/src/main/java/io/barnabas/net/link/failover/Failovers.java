package io.barnabas.net.link.failover;

import io.barnabas.net.kafka.Broker;
import io.barnabas.net.link.failover.rules.FailoverOrder;
import io.barnabas.net.link.failover.rules.FailoverReport;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers a node's requests about failovers. Its methods block. */
public final class Failovers {

    private final MirrorLeaders leaders;
    private final Failover failover;

    /** @param fetchersStopped completes when this node appends nothing more for the paused link of that name */
    public Failovers(Broker broker, Function<String, CompletableFuture<Void>> fetchersStopped) {
        this.leaders = new MirrorLeaders(broker, fetchersStopped);
        this.failover = new Failover(broker, leaders);
    }

    public FailoverReport failOver(String link, FailoverOrder order) {
        return failover.run(link, order);
    }

    public MirrorLeaders.Answer ledPartitions(String link, MirrorLeaders.Question question) {
        return leaders.answer(link, question);
    }
}
