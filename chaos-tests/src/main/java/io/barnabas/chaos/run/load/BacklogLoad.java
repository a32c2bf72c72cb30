package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * A workload of large records for runs with a bucket. One producer can flood the disks, another notices when the
 * cluster refuses records, and a consumer repeatedly seeks to older times, whose records have left the disks.
 */
public final class BacklogLoad extends TopicLoad {
    public static final String NAME = "backlog";
    public static final int SEGMENT_BYTES = 2 << 20;

    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 64 << 10;
    private static final Duration USUAL_INTERVAL = Duration.ofMillis(250);
    private static final Duration FLOOD_INTERVAL = Duration.ofMillis(5);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final Duration QUESTION_TIMEOUT = Duration.ofSeconds(2);
    private static final int POLLS_PER_SEEK = 4;

    private final Duration floodInterval;
    private volatile boolean isFlooding;
    private volatile Optional<String> refusal = Optional.empty();

    public BacklogLoad(LoadContext context) {
        super(
                context,
                new LoadTopic(
                        NAME, PARTITIONS, Map.of(TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(SEGMENT_BYTES))));
        // Other clients slow down on a crowded machine; the flood must not.
        this.floodInterval = FLOOD_INTERVAL.dividedBy(context.ease());
    }

    /** Starts or stops writing about 12 MB a second. */
    public void flood(boolean on) {
        refusal = Optional.empty();
        isFlooding = on;
    }

    /** Returns the message of the cluster's last storage error since the flood began. */
    public Optional<String> refusal() {
        return refusal;
    }

    @Override
    public void start() {
        byte[] padding = new byte[RECORD_BYTES];
        random().nextBytes(padding);
        RecordSender bulk = sender(USUAL_INTERVAL);
        workers().start(() -> bulk.run(() -> isFlooding ? floodInterval : USUAL_INTERVAL, padding, _ -> {}));
        // Without retries, which would hide the refusal.
        RecordSender canary = new RecordSender(
                ledger(),
                workers(),
                RecordSender.producer(bootstrap(), Call.Acks.ALL, false, Map.of(ProducerConfig.RETRIES_CONFIG, 0)),
                new RecordSender.Sending(topic().partitions(), Call.Acks.ALL, false, 0, USUAL_INTERVAL),
                random().split());
        workers()
                .start(() -> canary.run(() -> USUAL_INTERVAL, new byte[0], error -> {
                    if (error instanceof KafkaStorageException) {
                        refusal = Optional.of(Causes.message(error));
                    }
                }));
        SplittableRandom seeking = random().split();
        workers().start(() -> reread(seeking));
    }

    private void reread(SplittableRandom choice) {
        long begunMs = System.currentTimeMillis();
        try (Reader reader = new Reader(ledger(), bootstrap(), topic().partitions())) {
            reader.seekToBeginning();
            for (int polls = 1; !workers().stopped(); polls++) {
                try {
                    reader.poll(POLL_TIMEOUT);
                    if (polls % POLLS_PER_SEEK == 0) {
                        long timeMs = begunMs + choice.nextLong(Math.max(1, System.currentTimeMillis() - begunMs));
                        reader.ask(timeMs, QUESTION_TIMEOUT).forEach(reader::seek);
                    }
                } catch (RetriableException e) {
                    // A fault. The poll is recorded as unknown, and the reader continues from its position.
                }
                workers().pause(POLL_TIMEOUT);
            }
        }
    }
}
