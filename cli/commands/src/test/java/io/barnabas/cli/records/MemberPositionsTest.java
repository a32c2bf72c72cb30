package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.shared.PartitionRef;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group member at offset 5 of a topic whose lookups fail. */
class MemberPositionsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid FIRST = new Uuid(1, 1);
    private static final Uuid SECOND = new Uuid(2, 2);

    private final MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest");
    private final MemberPositions positions = new MemberPositions(consumer, 1);
    private volatile KafkaFuture<TopicDescription> lookup = found(FIRST);
    private final Admin admin = (Admin) Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (_, _, _) -> new DescribeTopicsResult(null, Map.of("t", lookup)) {});
    private final TopicWatch watch = new TopicWatch(
            admin, List.of(new PartitionRef("t", OptionalInt.empty())), new PrintWriter(new StringWriter()));

    @BeforeEach
    void start() {
        consumer.assign(List.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        consumer.seek(PARTITION, 5);
        watch.check(true);
        assertThat(positions.isBlocked()).as("before the member has joined").isTrue();
        positions.onPartitionsAssigned(List.of(PARTITION));
    }

    @Test
    void recordsAreReadAgainUntilALookupFindsTheSameTopic() throws InterruptedException {
        assertThat(accepts(failed())).isFalse();
        assertThat(consumer.position(PARTITION)).isEqualTo(5);
        assertThat(positions.isBlocked()).isTrue();

        assertThat(accepts(found(FIRST))).isTrue();
        assertThat(positions.isBlocked()).isFalse();
        assertThat(consumer.position(PARTITION)).isEqualTo(6);
    }

    @Test
    void nothingIsAcceptedFromTheMiddleOfARecreatedTopic() throws InterruptedException {
        assertThat(accepts(failed())).isFalse();
        assertThat(accepts(found(SECOND))).isFalse();
        assertThat(consumer.position(PARTITION)).isZero();

        assertThat(accepts(found(FIRST))).as("a node that lags").isFalse();
        assertThat(accepts(found(SECOND))).isTrue();
    }

    private boolean accepts(KafkaFuture<TopicDescription> next) throws InterruptedException {
        lookup = next;
        while (!watch.isStale()) {
            Thread.sleep(10);
        }
        consumer.addRecord(new ConsumerRecord<>("t", 0, consumer.position(PARTITION), null, new byte[0]));
        return positions.accepts(consumer.poll(Duration.ZERO), watch);
    }

    private static KafkaFuture<TopicDescription> found(Uuid id) {
        return KafkaFuture.completedFuture(new TopicDescription("t", false, List.of(), Set.of(), id));
    }

    private static KafkaFuture<TopicDescription> failed() {
        KafkaFutureImpl<TopicDescription> future = new KafkaFutureImpl<>();
        future.completeExceptionally(new TimeoutException());
        return future;
    }
}
