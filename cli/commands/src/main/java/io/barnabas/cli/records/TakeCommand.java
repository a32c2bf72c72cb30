package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.OutputException;
import io.barnabas.cli.shared.StandardOutput;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.UnknownServerException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints records as a member of a share group, and acknowledges them. */
@Command(
        name = "take",
        description = {
            "Read records from a topic as a queue, using a share group, and print them.",
            "Each record is delivered to one member of the share group. A new group starts at the end of"
                    + " the topic, unless its share.auto.offset.reset setting specifies otherwise. With share.order=key,"
                    + " a record is delivered only after the earlier ones of its key are accepted or given up."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas config set group:billing share.auto.offset.reset=earliest",
            "  barnabas take orders --group billing --max 10",
            "  barnabas take orders --group billing --then reject --max 1"
        })
public final class TakeCommand extends ClientCommand implements Runnable {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final long MOST = 500;
    /**
     * The most records that are acquired for a program behind a pipe: they are lost if it ends before it begins with them.
     */
    private static final long MOST_FOR_A_PROGRAM = 10;
    /** How long records may wait for that program; this member holds them for 30 s. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The acknowledgement of a printed record. */
    enum End {
        ACCEPT(AcknowledgeType.ACCEPT),
        RELEASE(AcknowledgeType.RELEASE),
        REJECT(AcknowledgeType.REJECT);

        private final AcknowledgeType type;

        End(AcknowledgeType type) {
            this.type = type;
        }

        /** The value as it is typed, for help and completion. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Mixin
    private Printing printing;

    @Mixin
    private Decoding decoding;

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Option(names = "--group", paramLabel = "GROUP", required = true, description = "The share group's id.")
    private String group;

    @Option(
            names = "--then",
            defaultValue = "accept",
            description = "How to acknowledge each record: accept (processed), release (deliver it again) or"
                    + " reject (do not deliver it again) (default: ${DEFAULT-VALUE}).")
    private End then;

    @Mixin
    private Ending ending;

    private long printed;

    @Override
    public void run() {
        ending.check(spec.commandLine());
        NewQueue queue = new NewQueue(cluster, topic, group);
        queue.note().ifPresent(spec.commandLine().getErr()::println);
        String order = queue.isOrdered()
                ? " (with share.order=key, a record waits until the earlier ones of its key are finished)"
                : "";
        Silence silence = new Silence(spec, "waiting for records to take" + order + "; press Ctrl-C to exit");
        try (Interruption interruption = new Interruption(spec.commandLine().getErr());
                Decoder decoder = decoding.open(cluster, spec.commandLine());
                ShareConsumer<byte[], byte[]> consumer = cluster.shareConsumer(config())) {
            consumer.subscribe(List.of(topic));
            PrintWriter out = spec.commandLine().getOut();
            while (!interruption.came() && !ending.isReached(printed)) {
                StandardOutput.requireReader(out);
                if (!StandardOutput.handOver(out, System.nanoTime() + POLL.toNanos())) {
                    // The program behind the pipe is still busy: records that it cannot begin with are for other
                    // members.
                    ending.resetIdleTime();
                    continue;
                }
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    print(consumer, records, decoder, interruption);
                    ending.resetIdleTime();
                }
                silence.check(printed);
            }
            if (printed == 0 && !interruption.came()) {
                queue.requireTopic();
            }
        }
    }

    /**
     * Acknowledges printed records, and releases the others at once: those over the limit, and all when the output fails.
     */
    private void print(
            ShareConsumer<byte[], byte[]> consumer,
            ConsumerRecords<byte[], byte[]> records,
            Decoder decoder,
            Interruption interruption) {
        long untilNanos = System.nanoTime() + TIMEOUT.toNanos();
        Optional<OutputException> failure = Optional.empty();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            boolean isWanted = failure.isEmpty() && printed < ending.max() && !interruption.came();
            if (isWanted) {
                failure = show(record, decoder, untilNanos);
            }
            boolean isShown = isWanted && failure.isEmpty();
            consumer.acknowledge(record, isShown ? then.type : AcknowledgeType.RELEASE);
            printed += isShown ? 1 : 0;
        }
        end(consumer.commitSync());
        failure.ifPresent(e -> {
            throw e;
        });
    }

    private Optional<OutputException> show(ConsumerRecord<byte[], byte[]> record, Decoder decoder, long untilNanos) {
        PrintWriter out = spec.commandLine().getOut();
        try {
            printing.print(out, record, decoder);
            StandardOutput.handOver(out, untilNanos);
            return Optional.empty();
        } catch (OutputException e) {
            return Optional.of(e);
        }
    }

    private static void end(Map<TopicIdPartition, Optional<KafkaException>> answers) {
        answers.forEach((partition, failure) -> failure.ifPresent(e -> {
            throw new CommandFailedException(
                    // Kafka's client reports a lost connection as an unknown error of the server.
                    e instanceof UnknownServerException
                            ? "the connection to the leader of " + partition.topicPartition() + " ended before it"
                                    + " confirmed the acknowledgement; the records may be delivered again"
                            : "the records of " + partition.topicPartition() + " were not acknowledged, and may be"
                                    + " delivered again: " + e.getMessage(),
                    e);
        }));
    }

    private Map<String, Object> config() {
        long most = StandardOutput.isPipe(spec.commandLine().getOut()) ? MOST_FOR_A_PROGRAM : MOST;
        return Map.of(
                ConsumerConfig.GROUP_ID_CONFIG,
                group,
                ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG,
                "explicit",
                ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG,
                "record_limit",
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                (int) Math.min(ending.max(), most));
    }
}
