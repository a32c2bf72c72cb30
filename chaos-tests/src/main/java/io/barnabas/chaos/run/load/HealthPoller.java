package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.message.Nothing;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/** Asks each node in turn for its health verdict, and records the responses. */
public final class HealthPoller implements Workload {

    private static final String NAME = "health";
    private static final Duration BETWEEN_QUESTIONS = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private final LoadContext context;
    private final Ledger ledger;

    /** Its pauses are not stretched on a small machine, because the checker needs several verdicts during an outage. */
    private final Workers workers = new Workers(NAME, 1);

    public HealthPoller(LoadContext context) {
        this.context = context;
        this.ledger = new Ledger(context.recorder());
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Does nothing, since this workload needs no topic. */
    @Override
    public void prepare(Admin admin) {}

    @Override
    public void start() {
        workers.start(this::poll);
    }

    private void poll() {
        int client = ledger.newClient();
        Map<String, NodeConnection> connections = new HashMap<>();
        try {
            for (int turn = 0; !workers.stopped(); turn++) {
                List<String> addresses = context.nodes().get();
                String address = addresses.get(turn % addresses.size());
                ask(client, address, connections.computeIfAbsent(address, NodeConnection::new));
                workers.pause(BETWEEN_QUESTIONS);
            }
        } finally {
            connections.values().forEach(NodeConnection::close);
        }
    }

    private void ask(int client, String address, NodeConnection connection) {
        long operation = ledger.invoked(client, new Call.Health(address));
        try {
            Verdict verdict = verdictOf(connection);
            ledger.answered(
                    operation,
                    new Answer.Health(
                            verdict.hasQuorum(),
                            verdict.unavailable().stream()
                                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                                    .toList()));
        } catch (IOException e) {
            ledger.unanswered(operation, e);
        }
    }

    @Override
    public void stop() throws InterruptedException {
        workers.stop(STOP_TIMEOUT);
    }

    /** Does nothing, since this workload writes no records. */
    @Override
    public void readBack(Duration timeout) {}

    @Override
    public long operations() {
        return ledger.operations();
    }

    @Override
    public long acknowledged() {
        return ledger.acknowledged();
    }

    @Override
    public void close() {
        workers.interrupt();
    }

    private static Verdict verdictOf(NodeConnection connection) throws IOException {
        var request = (DescribeClusterRequestData) AdminApis.HEALTH.request(Nothing.INSTANCE);
        try {
            return AdminApis.HEALTH.answerIn(connection
                    .ask(new DescribeClusterRequest.Builder(request), DescribeClusterResponse.class)
                    .data());
        } catch (AdminException e) {
            throw new IOException(e.reason(), e);
        }
    }
}
