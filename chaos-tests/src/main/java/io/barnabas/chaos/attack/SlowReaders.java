package io.barnabas.chaos.attack;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;

/** An attack with clients that request large responses and do not read them. */
record SlowReaders() implements Attack {

    private static final String TOPIC = "attack-scrolls";
    private static final int CONNECTIONS = 100;
    private static final int REQUESTS = 5;
    private static final int BATCHES = 30;
    private static final int BATCH_BYTES = 1_000_000;
    private static final int ANSWER_BYTES = 50 << 20;
    private static final int TOPICS_DESCRIBED = 1_000;
    private static final int FETCH_VERSION = 12;
    private static final int DESCRIBE_VERSION = 4;
    private static final byte TOPIC_RESOURCE = 2;
    private static final long SEED = 13;

    @Override
    public String does() {
        return "100 connections fetch 30 MB five times, 100 describe 1,000 topics five times, and none reads a response";
    }

    @Override
    public Effect run(Target target) throws IOException, InterruptedException {
        int leader = target.makeTopic(TOPIC, 1, Map.of()).getFirst();
        try (Crowd crowd = new Crowd()) {
            byte[] batch = Produce.frame(TOPIC, 0, incompressible(BATCH_BYTES));
            crowd.add(target.kafka(leader), wire -> {
                for (int i = 0; i < BATCHES; i++) {
                    wire.send(batch);
                    wire.skipAnswer();
                }
            });
            crowd.await(target.pressure());
            crowd.add(CONNECTIONS, target.kafka(leader), wire -> wire.repeat(fetch(), REQUESTS));
            crowd.add(CONNECTIONS, target.kafka(leader), wire -> wire.repeat(describe(), REQUESTS));
            Pause.of(target.pressure());
            return Effect.seen(crowd.done() - 1 + " of " + 2 * CONNECTIONS + " sent their requests");
        }
    }

    /**
     * Returns a batch with one record of random hexadecimal digits. The batch is slightly larger than the given size.
     */
    static ByteBuffer incompressible(int bytes) throws IOException {
        byte[] noise = new byte[bytes / 2];
        new SplittableRandom(SEED).nextBytes(noise);
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        Forgery.record(record, 0, "noise", HexFormat.of().formatHex(noise));
        return Forgery.honest(CompressionType.NONE, 1, System.currentTimeMillis())
                .withRecords(record.toByteArray())
                .batch();
    }

    private static byte[] fetch() {
        FetchPartition partition =
                new FetchPartition().setPartition(0).setFetchOffset(0).setPartitionMaxBytes(ANSWER_BYTES);
        return Wire.frame(
                ApiKeys.FETCH,
                FETCH_VERSION,
                new FetchRequestData()
                        .setMaxWaitMs(0)
                        .setMinBytes(1)
                        .setMaxBytes(ANSWER_BYTES)
                        .setTopics(List.of(new FetchTopic().setTopic(TOPIC).setPartitions(List.of(partition)))));
    }

    private static byte[] describe() {
        DescribeConfigsResource resource =
                new DescribeConfigsResource().setResourceType(TOPIC_RESOURCE).setResourceName(TOPIC);
        return Wire.frame(
                ApiKeys.DESCRIBE_CONFIGS,
                DESCRIBE_VERSION,
                new DescribeConfigsRequestData().setResources(Collections.nCopies(TOPICS_DESCRIBED, resource)));
    }
}
