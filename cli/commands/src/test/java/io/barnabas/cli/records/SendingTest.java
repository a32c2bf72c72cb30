package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.shared.Failures;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SendingTest {

    @Test
    void countsWhatBecameOfEachRecord() {
        try (MockProducer<byte[], byte[]> producer = new MockProducer<>(
                false, new RoundRobinPartitioner(), new ByteArraySerializer(), new ByteArraySerializer())) {
            Sending sending = new Sending(producer);
            sending.send(new ProducerRecord<>("t", bytes("key"), bytes("value")));
            sending.send(new ProducerRecord<>("t", bytes("second")));
            sending.send(new ProducerRecord<>("t", bytes("third")));
            RecordTooLargeException first = new RecordTooLargeException("too large");

            producer.completeNext();
            producer.errorNext(first);
            producer.errorNext(new RecordTooLargeException("also"));

            assertThat(sending.sent()).isEqualTo(3);
            assertThat(sending.bytes()).isEqualTo("keyvaluesecondthird".length());
            assertThat(sending.acknowledged()).isEqualTo(1);
            assertThat(sending.failed()).isEqualTo(2);
            assertThat(sending.firstFailure()).containsSame(first);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordThatAFailedProducerRefusesCountsOnce(boolean isQueued) {
        RuntimeException denied = new ClusterAuthorizationException("Cluster authorization failed.");
        try (MockProducer<byte[], byte[]> producer =
                new MockProducer<>(
                        false, new RoundRobinPartitioner(), new ByteArraySerializer(), new ByteArraySerializer()) {
                    @Override
                    public synchronized Future<RecordMetadata> send(
                            ProducerRecord<byte[], byte[]> record, Callback callback) {
                        if (isQueued) {
                            super.send(record, callback);
                        }
                        throw new KafkaException("... because we are in an error state", denied);
                    }

                    @Override
                    public synchronized void flush() {
                        errorNext(denied);
                    }
                }) {
            Sending sending = new Sending(producer);
            sending.send(new ProducerRecord<>("t", bytes("first")), 1);
            sending.send(new ProducerRecord<>("t", bytes("second")), 2);
            sending.flush();

            assertThat(sending.failed()).isEqualTo(2);
            assertThat(sending.failedLines()).isEqualTo("1-2");
            assertThat(sending.firstFailure().map(Failures::cause)).containsSame(denied);
        }
    }

    /** With a flush before and behind it, a mock producer that completes by itself shows how many were under way together. */
    @Test
    void aRecordThatMayBeTooLargeSharesNoBatch() {
        List<Integer> underWay = new ArrayList<>();
        try (MockProducer<byte[], byte[]> producer =
                new MockProducer<>(
                        false, new RoundRobinPartitioner(), new ByteArraySerializer(), new ByteArraySerializer()) {
                    private int sent;

                    @Override
                    public synchronized void flush() {
                        underWay.add(history().size() - sent);
                        sent = history().size();
                        super.flush();
                    }
                }) {
            Sending sending = new Sending(producer, () -> 2_000);
            for (int size : new int[] {10, 20, 1_500, 1, 600}) {
                sending.send(new ProducerRecord<>("t", new byte[size]));
            }
            sending.flush();
        }
        assertThat(underWay).startsWith(2, 1, 2);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
