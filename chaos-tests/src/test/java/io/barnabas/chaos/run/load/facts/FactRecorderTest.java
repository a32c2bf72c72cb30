package io.barnabas.chaos.run.load.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.Recorder;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class FactRecorderTest {

    private final FactRecorder recorder = new FactRecorder(new Recorder(() -> 0));

    private long numberOf(String key, byte[] value) {
        return recorder.numberOf(new ConsumerRecord<>("orders", 0, 0, key, value));
    }

    @Test
    void aRecordIsRecognizedOnlyWithItsKeyAndValue() {
        recorder.sending(
                new Write(
                        7,
                        new Write.Content(Write.Kind.PLAIN, "orders", "r7"),
                        new Write.Origin("producer", 1, 0),
                        0,
                        -1,
                        Write.Outcome.UNKNOWN,
                        0,
                        0),
                new byte[0]);

        assertThat(numberOf("r7", new byte[0])).isEqualTo(7);
        assertThat(numberOf("copy-r7", new byte[0])).isEqualTo(-7);
        assertThat(numberOf("r7", new byte[1])).isZero();
        assertThat(numberOf("r7", null)).isZero();
        assertThat(numberOf(null, new byte[0])).isZero();
    }
}
