package io.barnabas.chaos.attack;

import io.barnabas.chaos.attack.Produce.Answer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;

/** An attack with invalid batches. A consumer must be able to read past every batch that a node accepts. */
record LyingBatches() implements Attack {

    private static final Map<String, Map<String, String>> TOPICS = Map.of(
            "attack-lies-plain", Map.of(),
            "attack-lies-compacted", Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT),
            "attack-lies-repacked", Map.of(TopicConfig.COMPRESSION_TYPE_CONFIG, "lz4"));

    private static final CompressionType[] CODECS = {CompressionType.NONE, CompressionType.GZIP};
    private static final int ANSWER_MS = 10_000;

    @Override
    public String does() {
        return "batches with wrong counts, lengths, deltas and timestamps arrive, and a consumer reads the accepted ones";
    }

    @Override
    public Effect run(Target target) throws IOException, InterruptedException {
        int sent = 0;
        int taken = 0;
        Set<String> obstacles = new TreeSet<>();
        for (Map.Entry<String, Map<String, String>> topic : TOPICS.entrySet()) {
            int leader = target.makeTopic(topic.getKey(), 1, topic.getValue()).getFirst();
            Map<Long, String> lies = new TreeMap<>();
            for (Map.Entry<String, Forgery> lie : lies().entrySet()) {
                sent++;
                Answer answer = send(target.kafka(leader), topic.getKey(), lie.getValue());
                if (answer.error() == Errors.NONE) {
                    taken++;
                    lies.put(answer.offset(), lie.getKey());
                }
            }
            send(
                    target.kafka(leader),
                    topic.getKey(),
                    Forgery.honest(CompressionType.NONE, 1, System.currentTimeMillis()));
            Passage.through(target.bootstrap(), new TopicPartition(topic.getKey(), 0), lies)
                    .forEach(lie -> obstacles.add(topic.getKey() + ": " + lie));
        }
        String told = taken + " of " + sent + " were accepted";
        return obstacles.isEmpty()
                ? Effect.seen(told + ", and a consumer reads past them")
                : new Effect(told + ", and a consumer does not get past " + String.join("; ", obstacles), true);
    }

    private static Map<String, Forgery> lies() throws IOException {
        Map<String, Forgery> all = new LinkedHashMap<>();
        for (CompressionType codec : CODECS) {
            Lies.of(codec, System.currentTimeMillis())
                    .forEach((name, forgery) -> all.put(name + " (" + codec.name + ")", forgery));
        }
        return all;
    }

    /** Produces a batch. A closed connection counts as a refusal. */
    private static Answer send(InetSocketAddress leader, String topic, Forgery forgery) {
        try (Wire wire = new Wire(leader)) {
            wire.connect();
            wire.answerWithin(ANSWER_MS);
            wire.send(Produce.frame(topic, 0, forgery.batch()));
            return Produce.answer(wire);
        } catch (IOException e) {
            return new Answer(Errors.NETWORK_EXCEPTION, -1);
        }
    }
}
