package io.barnabas.cli.records;

import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.text.Spelling;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Sends lines of a file or of standard input as records. */
@Command(
        name = "produce",
        description = "Send each line of a file, or of standard input, as a record.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  echo 'k:hello' | barnabas produce orders --key-separator :",
            "  echo 'remind:4711' | barnabas produce orders --key-separator : --at +15m",
            "  barnabas partition tail orders --from -1h --no-follow --output json | barnabas produce copy --records",
            "  barnabas produce orders orders.jsonl --schema order.avsc",
            "  barnabas produce flights flights.jsonl --key-field origin --timestamp-field date \\",
            "      --timestamp-format 'yyyy/MM/dd HH:mm' --compression zstd"
        })
public final class ProduceCommand extends ClientCommand implements Runnable {

    /** The default of {@code max.message.bytes}, for users who may not see the topic's settings. */
    private static final int USUAL_LARGEST_BATCH = 1_048_588;

    /** The largest request: as large as a topic allows, and some room. */
    private static final int MOST_REQUEST_BYTES = 17 << 20;

    /** How long the command waits for answers without a word. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    @Mixin
    private LineOptions lines;

    @Mixin
    private Encoding encoding;

    @Mixin
    private Scheduling scheduling;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic to write to.")
    private String topic;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            arity = "0..1",
            defaultValue = "-",
            description = "The input file, or - for standard input (default: standard input).")
    private String file;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "P",
            description = "Send all records to this partition, regardless of their keys.")
    private Optional<Integer> partition = Optional.empty();

    @Option(
            names = "--acks",
            defaultValue = "all",
            description = "The producer's acks setting: 0, 1 or all (default: ${DEFAULT-VALUE}).")
    private String acks;

    @Option(
            names = {"-z", "--compression"},
            defaultValue = "none",
            description = "The compression codec: none, gzip, snappy, lz4 or zstd (default: ${DEFAULT-VALUE}).")
    private String compression;

    @Override
    public void run() {
        // In rpk and kcat, -1 stands for all replicas, and for any partition.
        acks = acks.equals("-1") ? "all" : acks;
        partition = partition.filter(number -> number != -1);
        require("--acks", acks, List.of("0", "1", "all"));
        require("--compression", compression, List.of("none", "gzip", "snappy", "lz4", "zstd"));
        RecordSource source = lines.source(topic, encoding.encodesValues());
        encoding.check(spec.commandLine(), lines.hasKeys());
        scheduling.check(
                spec.commandLine(),
                lines.hasKeys(),
                partition.isPresent() || source.timestampField().isPresent());
        try (RegistryClient registry = encoding.registry(cluster);
                InputStream input = open();
                LineRecords records = new LineRecords(
                        input,
                        lines.areWholeRecords(),
                        source,
                        encoding.encoder(registry, cluster, topic)
                                .compose(lines::complete)
                                .andThen(this::addressed)::apply)) {
            send(records);
        } catch (FileSystemException e) {
            throw new CommandFailedException(Failures.line(e), e);
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + name() + ": " + Failures.line(e), e);
        }
    }

    private InputStream open() throws IOException {
        return isStandardInput() ? System.in : Files.newInputStream(Path.of(file));
    }

    private boolean isStandardInput() {
        return file.equals("-");
    }

    private String name() {
        return isStandardInput() ? "the standard input" : file;
    }

    private void send(LineRecords records) throws IOException {
        boolean isMissing = isMissing();
        if (isStandardInput() && StandardOutput.isInputTyped(spec.commandLine().getOut())) {
            spec.commandLine().getErr().println("each line that you type is a record; press Ctrl-D to finish");
        }
        // A topic is created only for a first line that can be sent, and not for an empty input.
        LineRecords.Next first = records.next();
        if (first == null) {
            spec.commandLine().getOut().println("0 records acknowledged, 0 failed: there are no records in " + name());
            return;
        }
        if (records.hasOnlyCarriageReturns()) {
            spec.commandLine()
                    .getErr()
                    .println("warning: " + name() + " has carriage returns and no newline, so it is one record. If"
                            + " they end its lines, convert it first: tr '\\r' '\\n'");
        }
        if (isMissing) {
            make();
        }
        long start = System.nanoTime();
        try (Producer<byte[], byte[]> producer = cluster.producer(config())) {
            int partitions = producer.partitionsFor(topic).size();
            if (partition.filter(wanted -> wanted < 0 || wanted >= partitions).isPresent()) {
                throw new CommandFailedException("topic '" + topic + "' has partitions 0 to " + (partitions - 1));
            }
            TopicSettings settings = new TopicSettings(cluster, topic);
            Sending sending = new Sending(
                    producer,
                    () -> settings.get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG)
                            .map(Integer::parseInt)
                            .orElse(USUAL_LARGEST_BATCH));
            Optional<RuntimeException> validationError = Optional.empty();
            try {
                send(first, records, settings, sending);
            } catch (CommandFailedException e) {
                validationError = Optional.of(e);
            } catch (IOException e) {
                validationError = Optional.of(new CommandFailedException(
                        "line " + (records.line() + 1) + ": cannot read " + name() + ": " + Failures.line(e), e));
            }
            awaitAll(sending);
            report(sending, System.nanoTime() - start, records, validationError);
        }
    }

    private void send(LineRecords.Next first, LineRecords records, TopicSettings settings, Sending sending)
            throws IOException {
        Retention retention = new Retention(settings, topic, spec.commandLine().getErr());
        try (ProgressBar progress = progress(isStandardInput() ? -1 : Files.size(Path.of(file)))) {
            for (LineRecords.Next next = first; next != null; next = records.next()) {
                retention.check(next.record());
                sending.send(next.record(), next.line());
                if (progress != null) {
                    progress.stepTo(records.bytes());
                }
            }
        }
    }

    /** Waits until all records are stored or have failed, and says so when that takes long. */
    private void awaitAll(Sending sending) {
        Thread notice = Thread.startVirtualThread(() -> {
            try {
                Thread.sleep(SILENCE);
                spec.commandLine()
                        .getErr()
                        .println(
                                "waiting for the cluster to store the records; run 'barnabas status' to check for problems, such as a full disk or a space at its limit");
            } catch (InterruptedException e) {
                // All are stored in time.
            }
        });
        try {
            sending.flush();
        } finally {
            notice.interrupt();
        }
    }

    private Map<String, Object> config() {
        Map<String, Object> config = new HashMap<>(Map.of(
                ProducerConfig.ACKS_CONFIG, acks,
                ProducerConfig.COMPRESSION_TYPE_CONFIG, compression,
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, acks.equals("all")));
        if (!cluster.settings().containsKey(ProducerConfig.MAX_REQUEST_SIZE_CONFIG)) {
            // The topic's own limit decides how large a record may be.
            config.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MOST_REQUEST_BYTES);
        }
        return config;
    }

    /** Whether the topic has to be created; fails when the records need a schedule topic that does not exist. */
    private boolean isMissing() {
        try (Admin admin = cluster.admin()) {
            Schedules schedules = new Schedules(cluster, admin);
            if (scheduling.isWanted()) {
                schedules.require(topic);
                return false;
            }
            Set<String> names = cluster.get(admin.listTopics().names());
            if (names.contains(topic)) {
                return false;
            }
            // An ordinary topic under the name of a schedule topic would accept records and never deliver them.
            return ScheduleNames.targetName(topic)
                    .filter(names::contains)
                    .map(schedules::require)
                    .isEmpty();
        }
    }

    /** Creates the topic as the first record would, but tells the user: the name may be misspelt. */
    private void make() {
        try (Admin admin = cluster.admin()) {
            Optional<String> meant =
                    Spelling.meant(topic, cluster.get(admin.listTopics().names()));
            if (cluster.nodeSetting(admin, "auto.create.topics.enable").equals(Optional.of("false"))) {
                throw new CommandFailedException("topic '" + topic + "' does not exist; "
                        + meant.map(name -> "did you mean " + name + "? Otherwise ")
                                .orElse("") + "create it with 'barnabas topic create " + topic + "'");
            }
            CreateTopicsResult made =
                    admin.createTopics(List.of(new NewTopic(topic, Optional.empty(), Optional.empty())));
            int partitions = cluster.get(made.numPartitions(topic));
            spec.commandLine().getOut().println("Created topic " + topic + ": " + Counts.of(partitions, "partition"));
            meant.ifPresent(name -> spec.commandLine()
                    .getErr()
                    .println("warning: topic '" + topic + "' did not exist; did you mean " + name + "?"));
        } catch (CommandFailedException e) {
            // Another client may have created it just now.
            if (!e.isCausedBy(TopicExistsException.class)) {
                throw e;
            }
        }
    }

    private void require(String option, String value, List<String> allowed) {
        if (!allowed.contains(value)) {
            throw new ParameterException(
                    spec.commandLine(),
                    option + " must be one of " + String.join(", ", allowed) + ", not '" + value + "'");
        }
    }

    private ProducerRecord<byte[], byte[]> addressed(ProducerRecord<byte[], byte[]> record) {

        return partition.isEmpty()
                ? scheduling.apply(record, ScheduleNames.nameFor(topic))
                : new ProducerRecord<>(
                        topic, partition.get(), record.timestamp(), record.key(), record.value(), record.headers());
    }

    @SuppressWarnings("SystemConsoleNull") // It is null again since JDK 25.
    private static @Nullable ProgressBar progress(long size) {
        Console console = System.console();
        boolean watched = console != null && console.isTerminal();
        return !watched || size < 0
                ? null
                : new ProgressBarBuilder()
                        .setTaskName("produce")
                        .setInitialMax(size)
                        .setUnit(" MB", 1_000_000)
                        .showSpeed()
                        .build();
    }

    /** Reports how many records are stored, and how to send the rest without sending any twice. */
    private void report(Sending sending, long nanos, LineRecords records, Optional<RuntimeException> validationError) {
        double seconds = nanos / (double) TimeUnit.SECONDS.toNanos(1);
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                Locale.ROOT,
                "%s acknowledged, %d failed, %.1f MB in %.1f s (%.1f MB/s)%n",
                Counts.of(sending.acknowledged(), "record"),
                sending.failed(),
                sending.bytes() / 1e6,
                seconds,
                sending.bytes() / 1e6 / seconds);
        if (sending.firstFailure().isPresent()) {
            Exception first = sending.firstFailure().get();
            throw new CommandFailedException(
                    "not stored: " + sending.failed() + " of " + Counts.of(sending.sent(), "record") + " (line "
                            + sending.failedLines() + "); the first error was: " + reason(first)
                            + validationError
                                    .map(e -> "; and " + e.getMessage())
                                    .orElse(""),
                    first);
        }
        if (validationError.isPresent()) {
            throw new CommandFailedException(
                    validationError.get().getMessage()
                            + (sending.sent() == 0
                                    ? ""
                                    : "; the lines before it were stored. Fix the line, then send only"
                                            + " the rest: tail -n +" + records.line() + " "
                                            + (isStandardInput() ? "FILE" : Program.quoted(file))
                                            + " | barnabas produce " + topic
                                            + " ..."),
                    validationError.get());
        }
    }

    private String reason(Exception failure) {
        if (Failures.cause(failure) instanceof AuthorizationException) {
            // Kafka's message names the cluster when a user may write to no topic.
            return "this user is not authorized to write to " + topic
                    + "; an administrator can allow it with 'barnabas acl add USER write " + topic
                    + " --bootstrap-server " + Program.quoted(cluster.bootstrap()) + " --client-config ADMIN_FILE'";
        }
        return Failures.line(failure)
                + (Failures.cause(failure) instanceof RecordTooLargeException
                        ? "; to raise the limit to its maximum of 16 MiB, run 'barnabas config set topic:" + topic
                                + " max.message.bytes=16MiB'"
                        : "");
    }
}
