package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * The load of a typical application: records with keys on many partitions, so that each request has small batches for dozens
 * of them. The nodes make these durable in their journals, and replicate them in shared frames.
 */
final class KeyedLoad extends RecordLoad {

    static final String NAME = "keyed";

    private static final int PARTITIONS = 100;
    private static final int KEYS = 10_000;
    private static final Duration BETWEEN_BURSTS = Duration.ofMillis(200);

    /** Long enough for a burst to leave in one request for each node. */
    private static final int LINGER_MS = 20;

    /** With this much in each record, a segment has several unsynced pages between two checkpoints. */
    private static final byte[] PADDING = "padding ".repeat(40).getBytes(StandardCharsets.US_ASCII);

    KeyedLoad(LoadContext context) {
        super(context, new Shape(NAME, PARTITIONS, 3, Map.of(), 1, Call.Acks.ALL, true, KEYS, BETWEEN_BURSTS));
    }

    @Override
    void produce(RecordSender.Sending sending) {
        RecordSender sender = new RecordSender(
                ledger(),
                workers(),
                RecordSender.producer(
                        bootstrap(),
                        sending.acks(),
                        sending.idempotent(),
                        Map.of(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS)),
                sending,
                random().split());
        workers().start(() -> sender.runInBursts(PADDING));
    }
}
