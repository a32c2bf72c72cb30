package io.barnabas.chaos.run.load;

import io.barnabas.chaos.cluster.Endpoint;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Starts new clients all at once: producers and consumers of each topic, and a group and a transaction for each coordinator. */
public final class ProbeRounds implements AutoCloseable {

    private final List<String> addresses;
    private final Endpoint endpoint;
    private final LoadTopic triples;
    private final LoadTopic pairs;
    private final Iterator<String> groups;
    private final Iterator<String> transactions;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());

    /**
     * The result of a round.
     *
     * @param failures a sentence for each probe that has failed, or has not ended in time
     */
    public record Round(int probes, Duration longestWait, List<String> failures) {}

    /**
     * Creates the topics, in a healthy cluster.
     *
     * @param addresses those of all nodes
     */
    public ProbeRounds(Admin admin, Endpoint cluster, List<String> addresses) throws InterruptedException {
        this.addresses = addresses;
        this.endpoint = cluster.at(String.join(",", addresses));
        triples = new LoadTopic("probes", addresses.size(), 3, Map.of("min.insync.replicas", "2"));
        pairs = new LoadTopic("probes-pairs", addresses.size(), 2, Map.of("min.insync.replicas", "1"));
        triples.create(admin);
        pairs.create(admin);
        groups = CoordinatedIds.find(endpoint, addresses, CoordinatorType.GROUP, "probes-group-")
                .iterator();
        transactions = CoordinatedIds.find(endpoint, addresses, CoordinatorType.TRANSACTION, "probes-writer-")
                .iterator();
    }

    /** Runs a round. The clients that have not ended within the limit go on until {@link #close}. */
    public Round run(Duration limit) throws InterruptedException {
        long beginNs = System.nanoTime();
        List<Probe> probes = new ArrayList<>();
        probes.add(start(Call.Task.RECORDS, triples.name(), triples));
        probes.add(start(Call.Task.RECORDS, pairs.name(), pairs));
        for (int i = 0; i < addresses.size(); i++) {
            probes.add(start(Call.Task.GROUP, groups.next(), triples));
            probes.add(start(Call.Task.TRANSACTION, transactions.next(), triples));
        }
        List<String> failures = new ArrayList<>();
        for (Probe probe : probes) {
            String failure = "a new client cannot " + probe.call().task().words() + " ("
                    + probe.call().id() + ")";
            try {
                probe.end().get(beginNs + limit.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                failures.add(failure + ": " + Causes.message(e));
            } catch (TimeoutException e) {
                failures.add(failure + " within " + limit.toSeconds() + " s");
            }
        }
        return new Round(probes.size(), Duration.ofNanos(System.nanoTime() - beginNs), failures);
    }

    private record Probe(Call.Probe call, Future<?> end) {}

    private Probe start(Call.Task task, String id, LoadTopic topic) {
        Call.Probe call = new Call.Probe(task, id, true);
        return new Probe(call, threads.submit(() -> {
            try (ProbeClient client = new ProbeClient(endpoint, call, topic)) {
                client.work();
                return call;
            }
        }));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
