package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Fact.Delivery.Route;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Follows a topic with a Kafka consumer and an HTTP stream. When it is refused, it keeps its connections and tries again. */
public final class RevokedReader implements Client {

    public static final int HTTP_PORT = 9090;

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(15);
    private static final Pattern KEY = Pattern.compile("\"key\":\"([^\"]+)\"");

    private final String topic;
    private final FactRecorder recorder;
    private final KafkaConsumer<String, byte[]> consumer;
    private final NodeHttp http;
    private Future<?> stream = CompletableFuture.completedFuture(null);

    public RevokedReader(String topic, ChaosCluster cluster, String user, FactRecorder recorder) {
        this.topic = topic;
        this.recorder = recorder;
        KafkaClients kafka = new KafkaClients(cluster.endpoint(user), ClientProfile.PLAN);
        this.consumer = kafka.consumer(
                Map.of("allow.auto.create.topics", false), new StringDeserializer(), new ByteArrayDeserializer());
        this.http = new NodeHttp(cluster, HTTP_PORT, user);
    }

    @Override
    public void step() throws InterruptedException {
        if (stream.isDone()) {
            stream = http.stream(
                    "api/v1/records?from=end&follow=1&limit=1000000&topic=" + topic,
                    line -> KEY.matcher(line).results().forEach(key -> received(Route.HTTP, key.group(1))));
        }
        try {
            if (consumer.assignment().isEmpty()) {
                consumer.assign(consumer.partitionsFor(topic, METADATA_TIMEOUT).stream()
                        .map(partition -> new TopicPartition(topic, partition.partition()))
                        .toList());
            } else {
                consumer.poll(POLL).forEach(record -> received(Route.KAFKA, record.key()));
            }
        } catch (ApiException e) {
            // A new consumer would have to log in again, which hides what an open connection can still read.
        }
        Thread.sleep(PAUSE);
    }

    private void received(Route route, String key) {
        recorder.writeOf(key)
                .ifPresent(write -> recorder.note(new Fact.Delivery(topic, route, write.sentMs(), recorder.nowMs())));
    }

    @Override
    public void close() {
        http.close();
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
