package io.barnabas.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.expressions.Expressions;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** The files that a query plans to read. */
class PruningTest {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    private static void fill(Rig rig, int partitions, int records, long spanMs, int valueBytes) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int partition = 0; partition < partitions; partition++) {
            List<SimpleRecord> batch = new ArrayList<>();
            for (int n = partition; n < records; n += partitions) {
                byte[] value = new byte[valueBytes];
                random.nextBytes(value);
                String json = "{\"user\":\"user-%s\",\"text\":\"%s\"}"
                        .formatted(n % 500, Base64.getEncoder().encodeToString(value));
                batch.add(new SimpleRecord(
                        rig.nowMs - spanMs + spanMs * n / records, Rig.utf8("user-" + n % 500), Rig.utf8(json)));
            }
            rig.upload(partition, batch.toArray(SimpleRecord[]::new));
        }
        rig.convert();
    }

    private static double shareOfHour(Rig rig, long fromMs) throws IOException {
        return rig.plannedShare(Expressions.and(
                Expressions.greaterThanOrEqual("_kafka.timestamp", fromMs * 1000),
                Expressions.lessThan("_kafka.timestamp", (fromMs + HOUR_MS) * 1000)));
    }

    @Test
    void anHourOfAnExistingTopicIsAFewPercentOfItsTable() throws Exception {
        Rig rig = new Rig(12);
        fill(rig, 12, 2_000, 90 * 24 * HOUR_MS, 30);
        assertThat(shareOfHour(rig, rig.nowMs - 45 * 24 * HOUR_MS - HOUR_MS / 2))
                .isStrictlyBetween(0.0, 0.05);
        assertThat(rig.verify().differences()).isEmpty();
    }

    @Test
    void aKeyIsInAQuarterOfADay() throws Exception {
        Rig rig = new Rig(2);
        fill(rig, 2, 3_000, HOUR_MS, 1_000);
        assertThat(rig.plannedShare(Expressions.equal("_kafka.key", ByteBuffer.wrap(Rig.utf8("user-123")))))
                .isBetween(0.2, 0.3);
        assertThat(rig.plannedShare(Expressions.equal("user", "user-123"))).isBetween(0.2, 0.3);
        assertThat(rig.verify().differences()).isEmpty();
    }

    @Test
    void aWideTableHasTheBoundsOfItsTimestamps() throws Exception {
        Rig rig = new Rig(1);
        rig.uploadText(
                IntStream.range(0, 120).mapToObj(i -> "\"f" + i + "\":1").collect(Collectors.joining(",", "{", "}")));
        rig.convert();
        assertThat(shareOfHour(rig, 0)).isZero();
        assertThat(shareOfHour(rig, rig.nowMs)).isOne();
    }
}
