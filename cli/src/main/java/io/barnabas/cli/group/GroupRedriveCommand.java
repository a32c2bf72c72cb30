package io.barnabas.cli.group;

import io.barnabas.cli.group.DeadLetters.Letter;
import io.barnabas.cli.records.Decoder;
import io.barnabas.cli.records.Decoding;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.Causes;
import io.barnabas.net.share.rules.LetterNotes;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Sends records in a dead letter queue back to the partitions that they come from. */
@Command(
        name = "redrive",
        description = {
            "Write the dead letters of a share group back to their original partitions as new records.",
            "Running the command again skips the dead letters that were already redriven. After a failed or"
                    + " interrupted run, some dead letters may be written twice."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas group redrive billing --dry-run",
            "  barnabas group redrive billing --filter customer-17"
        })
final class GroupRedriveCommand implements Runnable {

    private static final int BATCH = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Decoding decoding;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "GROUP", description = "The share group's id.")
    private String group;

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            description = "Select only dead letters whose key or value contains this text.")
    private Optional<String> filter = Optional.empty();

    @Option(names = "--dry-run", description = "Count the dead letters, but do not send them.")
    private boolean dryRun;

    /** @param gone the dead letters whose records have been deleted */
    private record Document(boolean dryRun, int redriven, int gone) {}

    private int sent;
    private int gone;

    @Override
    public void run() {
        PrintWriter out = output.messages();
        try (Decoder decoder = decoding.open(cluster, spec.commandLine());
                Admin admin = cluster.admin();
                Producer<byte[], byte[]> producer = cluster.producer(Map.of("acks", "all"));
                Consumer<byte[], byte[]> sources = cluster.consumer()) {
            DeadLetters letters = new DeadLetters(cluster, admin, group);
            List<Letter> batch = new ArrayList<>();
            letters.read(letter -> {
                if (filter.map(text -> letter.contains(text, decoder)).orElse(true)) {
                    batch.add(letter);
                }
                if (batch.size() == BATCH) {
                    send(letters, batch, producer, sources);
                }
                return true;
            });
            send(letters, batch, producer, sources);
        }
        out.println(
                Counts.of(sent, "dead letter") + (dryRun ? " would be" : sent == 1 ? " was" : " were") + " redriven");
        if (output.isJson()) {
            Output.json(spec.commandLine().getOut(), new Document(dryRun, sent, gone));
        }
        if (gone > 0) {
            throw new CommandFailedException(
                    Counts.of(gone, "dead letter") + " cannot be redriven, because the original records were deleted");
        }
    }

    private void send(
            DeadLetters letters,
            List<Letter> batch,
            Producer<byte[], byte[]> producer,
            Consumer<byte[], byte[]> sources) {
        // All records are looked up before any is sent: a failure must not leave some that are sent and not noted.
        Map<Letter, ConsumerRecord<byte[], byte[]>> found = new LinkedHashMap<>();
        for (Letter letter : batch) {
            record(letter, sources).ifPresent(record -> found.put(letter, record));
        }
        gone += batch.size() - found.size();
        batch.clear();
        if (found.isEmpty()) {
            return;
        }
        letters.requireRedrivable(found.keySet());
        if (!dryRun) {
            List<Future<RecordMetadata>> answers = new ArrayList<>();
            found.forEach((letter, record) -> answers.add(producer.send(new ProducerRecord<>(
                    letter.notes().source().topic(),
                    letter.notes().source().partition(),
                    record.key(),
                    record.value(),
                    LetterNotes.without(record.headers())))));
            answers.forEach(answer -> await(answer, sent, found.size()));
            letters.sent(found.keySet());
        }
        sent += found.size();
    }

    private static void await(Future<RecordMetadata> answer, int before, int now) {
        try {
            answer.get();
        } catch (ExecutionException e) {
            throw new CommandFailedException(
                    "a dead letter could not be written: " + Causes.message(e) + ". " + before
                            + " dead letters were redriven before the failure. Run the same command to redrive the"
                            + " rest; any of the last " + now + " that were already written will be written twice",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    /**
     * Returns the letter's own record when it is a copy, or else the original one that it refers to, as long as that exists.
     */
    private static Optional<ConsumerRecord<byte[], byte[]>> record(Letter letter, Consumer<byte[], byte[]> sources) {
        if (letter.record().key() != null || letter.record().value() != null) {
            return Optional.of(letter.record());
        }
        TopicPartition source = letter.notes().source();
        long offset = letter.notes().offset();
        sources.assign(List.of(source));
        sources.seek(source, offset);
        try {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (System.nanoTime() < end) {
                for (ConsumerRecord<byte[], byte[]> record : sources.poll(Duration.ofMillis(200))) {
                    return Optional.of(record).filter(found -> found.offset() == offset);
                }
                if (sources.position(source) > offset) {
                    return Optional.empty();
                }
            }
            throw new CommandFailedException("timed out waiting for the leader of " + source.topic() + ":"
                    + source.partition() + ", which stores the record of a dead letter; run the same command again");
        } catch (OffsetOutOfRangeException e) {
            // The caller reports it with the other records that are gone.
        }
        return Optional.empty();
    }
}
