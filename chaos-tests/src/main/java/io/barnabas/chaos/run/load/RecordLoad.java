package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call;
import java.time.Duration;
import java.util.Map;

/**
 * A workload of producers that send at a fixed rate, and of a consumer and a {@link WatermarkReader} that follow them.
 */
public sealed class RecordLoad extends TopicLoad permits KeyedLoad {

    /**
     * The parameters of the workload.
     *
     * @param name the name of the workload and of its topic
     * @param partitions the number of partitions
     * @param replicas the replication factor
     * @param configs the topic's settings
     * @param producers the number of producers, each of which sends to all partitions in turn
     * @param acks the acknowledgement that they wait for
     * @param idempotent whether they guarantee order and no duplicates
     * @param keys the number of different keys; 0 for records without keys
     * @param interval the time between two records of one producer
     */
    public record Shape(
            String name,
            int partitions,
            int replicas,
            Map<String, String> configs,
            int producers,
            Call.Acks acks,
            boolean idempotent,
            int keys,
            Duration interval) {

        public Shape {
            configs = Map.copyOf(configs);
        }

        /** Returns the shape of a workload with idempotent producers, acks=all, and records without keys. */
        public static Shape plain(String name, int partitions, int replicas, int producers, Duration interval) {
            return new Shape(name, partitions, replicas, Map.of(), producers, Call.Acks.ALL, true, 0, interval);
        }
    }

    private static final Duration BETWEEN_POLLS = Duration.ofMillis(200);
    private static final Duration BETWEEN_WATERMARKS = Duration.ofMillis(400);
    private static final Duration QUESTION_TIMEOUT = Duration.ofSeconds(1);
    private static final int POLLS_PER_QUESTION = 4;

    private final Shape shape;

    public RecordLoad(LoadContext context, Shape shape) {
        super(context, new LoadTopic(shape.name(), shape.partitions(), shape.replicas(), shape.configs()));
        this.shape = shape;
    }

    @Override
    public void start() {
        RecordSender.Sending sending = new RecordSender.Sending(
                topic().partitions(), shape.acks(), shape.idempotent(), shape.keys(), shape.interval());
        for (int i = 0; i < shape.producers(); i++) {
            produce(sending);
        }
        workers().start(this::follow);
        workers().start(this::watch);
    }

    /** Starts one producer. */
    void produce(RecordSender.Sending sending) {
        workers().start(sender(sending)::run);
    }

    private void watch() {
        try (WatermarkReader reader = new WatermarkReader(ledger(), bootstrap(), name())) {
            while (!workers().stopped()) {
                reader.poll();
                workers().pause(BETWEEN_WATERMARKS);
            }
        }
    }

    private void follow() {
        try (Reader reader = new Reader(ledger(), bootstrap(), topic().partitions())) {
            reader.follow(workers(), BETWEEN_POLLS, polls -> {
                if (polls % POLLS_PER_QUESTION == 0) {
                    reader.ask(Call.ListOffsets.LATEST, QUESTION_TIMEOUT);
                }
            });
        }
    }
}
