package io.barnabas.cli.records;

import io.barnabas.cli.shared.Durations;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.TopicConfig;

/** Warns once about records that are older than the topic's retention, since they will be deleted within minutes. */
final class Retention {

    private final TopicSettings settings;
    private final String topic;
    private final PrintWriter err;
    /** Records with older timestamps are deleted; -1 until a record with its own timestamp comes. */
    private long keptFromMs = -1;

    private boolean hasWarned;

    Retention(TopicSettings settings, String topic, PrintWriter err) {
        this.settings = settings;
        this.topic = topic;
        this.err = err;
    }

    void check(ProducerRecord<byte[], byte[]> record) {
        if (record.timestamp() == null || hasWarned) {
            return;
        }
        if (keptFromMs < 0) {
            keptFromMs = keptFromMs();
        }
        if (record.timestamp() < keptFromMs) {
            hasWarned = true;
            Duration kept = Duration.ofMillis(System.currentTimeMillis() - keptFromMs);
            err.println("barnabas: some records have the timestamp " + Instant.ofEpochMilli(record.timestamp())
                    + ", but topic " + topic + " has a retention of only " + Durations.inWords(kept)
                    + ", so they will be deleted soon. To keep them, run 'barnabas config set topic:" + topic
                    + " retention.ms=-1'");
        }
    }

    /**
     * Returns the time before which records are deleted; 0 when time deletes none, or when the user may not see the
     * settings.
     */
    private long keptFromMs() {
        long keptMs = settings.get(TopicConfig.RETENTION_MS_CONFIG)
                .map(Long::parseLong)
                .orElse(-1L);
        boolean deletes =
                settings.get(TopicConfig.CLEANUP_POLICY_CONFIG).orElse("").contains("delete")
                        && settings.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)
                                .equals(Optional.of("CreateTime"));
        return deletes && keptMs >= 0 ? Math.max(0, System.currentTimeMillis() - keptMs) : 0;
    }
}
