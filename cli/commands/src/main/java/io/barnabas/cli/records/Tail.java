package io.barnabas.cli.records;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.From;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.UnknownNames;
import io.barnabas.net.common.record.RecordSearch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** Reads partitions from a position on; the Kafka client follows changes of leaders, which do not end the tail. */
public final class Tail implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(200);
    /** The bytes of records that a search may hold in memory at once. */
    private static final long MOST_HELD = 64 << 20;

    private final Consumer<byte[], byte[]> consumer;
    private final List<PartitionRef> selection;
    private final Set<TopicPartition> partitions = new LinkedHashSet<>();
    private final RemoteWait remote;
    private boolean isIdle;

    /** Creates a tail that owns the consumer. */
    public Tail(Consumer<byte[], byte[]> consumer, PartitionRef wanted) {
        this(consumer, List.of(wanted), RemoteWait.none());
    }

    /** Creates a tail that owns the consumer. */
    public Tail(Consumer<byte[], byte[]> consumer, List<PartitionRef> wanted, RemoteWait remote) {
        this.consumer = consumer;
        this.remote = remote;
        this.selection = wanted;
        wanted.forEach(one -> partitions.addAll(partitions(one)));
        consumer.assign(partitions);
    }

    public boolean hasSeveralTopics() {
        return partitions.stream().map(TopicPartition::topic).distinct().count() > 1;
    }

    private List<TopicPartition> partitions(PartitionRef wanted) {
        if (wanted.topic().startsWith("^")) {
            return matching(wanted.topic(), wanted.partition());
        }
        List<PartitionInfo> known = consumer.partitionsFor(wanted.topic());
        if (known == null || known.isEmpty()) {
            throw new CommandFailedException("topic '" + wanted.topic() + "' does not exist"
                    + UnknownNames.suggestion(
                            wanted.topic(), () -> consumer.listTopics().keySet(), ""));
        }
        if (wanted.partition().isEmpty()) {
            return known.stream()
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList();
        }
        int partition = wanted.partition().getAsInt();
        if (partition >= known.size()) {
            throw new CommandFailedException(
                    "topic '" + wanted.topic() + "' has partitions 0 to " + (known.size() - 1));
        }
        return List.of(new TopicPartition(wanted.topic(), partition));
    }

    private List<TopicPartition> matching(String expression, OptionalInt only) {
        Pattern pattern;
        try {
            pattern = Pattern.compile(expression);
        } catch (PatternSyntaxException e) {
            throw new CommandFailedException(
                    "'" + expression + "' is not a valid regular expression: " + e.getDescription(), e);
        }
        List<TopicPartition> found = consumer.listTopics().values().stream()
                .flatMap(List::stream)
                .filter(partition -> !Topic.isInternal(partition.topic()))
                .filter(partition -> pattern.matcher(partition.topic()).find())
                .filter(partition -> only.isEmpty() || partition.partition() == only.getAsInt())
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        if (found.isEmpty()) {
            throw new CommandFailedException("no topic matches " + expression
                    + (only.isEmpty() ? "" : " and has a partition " + only.getAsInt()));
        }
        return found;
    }

    public void seek(From from) {
        switch (from instanceof From.Offset
                ? from.within(consumer.endOffsets(partitions).values())
                : from) {
            case From.Beginning beginning -> consumer.seekToBeginning(partitions);
            case From.End end -> consumer.seekToEnd(partitions);
            case From.Offset at -> partitions.forEach(partition -> consumer.seek(partition, at.offset()));
            case From.Time time -> seekToTime(time.epochMs());
            case From.Ago ago ->
                seekToTime(System.currentTimeMillis() - ago.duration().toMillis());
        }
        // Positions are fixed before any record is shown, so that "end" means now.
        remote.lookUp(
                partitions, () -> partitions.stream().map(consumer::position).toList());
    }

    void seek(OffsetRange range) {
        if (range.isNumeric()) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            starts().forEach((partition, start) ->
                    consumer.seek(partition, range.first(start, requireNonNull(ends.get(partition)))));
        } else {
            seek(range.from());
        }
    }

    private void seekToTime(long epochMs) {
        Map<TopicPartition, Long> query = new HashMap<>();
        partitions.forEach(partition -> query.put(partition, epochMs));
        Map<TopicPartition, OffsetAndTimestamp> found =
                remote.lookUp(partitions, () -> consumer.offsetsForTimes(query));
        for (TopicPartition partition : partitions) {
            Optional<OffsetAndTimestamp> first = Optional.ofNullable(found.get(partition));
            first.ifPresentOrElse(
                    at -> consumer.seek(partition, at.offset()), () -> consumer.seekToEnd(List.of(partition)));
        }
    }

    /**
     * Passes records to {@code sink} until it returns false.
     *
     * @param follow whether to wait for more at the end of the log; otherwise reading ends at the end offsets of now
     * @param proceed called between polls; reading ends when it returns false
     */
    public void run(boolean follow, BooleanSupplier proceed, Predicate<ConsumerRecord<byte[], byte[]>> sink) {
        if (follow) {
            read(() -> consumer.poll(POLL), proceed, sink);
        } else {
            runBelow(Long.MAX_VALUE, proceed, sink);
        }
    }

    /** Like {@link #run}, up to an offset or the current end, which for read_committed is the first open transaction. */
    void runBelow(long offset, BooleanSupplier proceed, Predicate<ConsumerRecord<byte[], byte[]>> sink) {
        Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions));
        ends.replaceAll((_, end) -> Math.min(end, offset));
        read(
                () -> consumer.poll(POLL),
                () -> proceed.getAsBoolean() && !reached(ends),
                record -> record.offset()
                                >= requireNonNull(ends.get(new TopicPartition(record.topic(), record.partition())))
                        || sink.test(record));
    }

    /** Like {@link #run} without an end, and also reads the partitions that are created meanwhile, from their first record. */
    public void follow(
            ClusterClient cluster,
            PrintWriter err,
            BooleanSupplier proceed,
            Predicate<ConsumerRecord<byte[], byte[]>> sink) {
        try (TopicWatch watch = new TopicWatch(cluster, selection, err)) {
            reassign(watch.check(true));
            read(() -> poll(watch), proceed, sink);
        }
    }

    private Iterable<ConsumerRecord<byte[], byte[]>> poll(TopicWatch watch) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try {
            consumer.poll(POLL).forEach(records::add);
        } catch (OffsetOutOfRangeException e) {
            TopicWatch.Changes changes = watch.check(true);
            if (changes.recreated().isEmpty()) {
                throw e;
            }
            reassign(changes);
        }
        // The first records after a pause may be from the middle of a new topic with the same name.
        TopicWatch.Changes changes = watch.check(isIdle && !records.isEmpty());
        isIdle = records.isEmpty();
        reassign(changes);
        records.removeIf(record -> changes.recreated().contains(record.topic()));
        return records;
    }

    private void reassign(TopicWatch.Changes changes) {
        partitions.removeIf(partition -> changes.recreated().contains(partition.topic()));
        List<TopicPartition> added = changes.added().stream()
                .filter(partition -> !partitions.contains(partition))
                .toList();
        if (partitions.addAll(added)) {
            consumer.assign(partitions);
            consumer.seekToBeginning(added);
        }
    }

    private void read(
            Supplier<Iterable<ConsumerRecord<byte[], byte[]>>> poll,
            BooleanSupplier proceed,
            Predicate<ConsumerRecord<byte[], byte[]>> sink) {
        try {
            while (proceed.getAsBoolean()) {
                remote.check(consumer);
                for (ConsumerRecord<byte[], byte[]> record : poll.get()) {
                    if (!sink.test(record)) {
                        return;
                    }
                }
            }
        } catch (OffsetOutOfRangeException e) {
            throw outOfRange(e.offsetOutOfRangePartitions());
        }
    }

    /** Fails if records have not arrived because the remote storage cannot be read. */
    void requireReadable() {
        remote.checkNow(consumer);
    }

    /** Returns the newest records that match, in the order of time. The tail goes on at the end. */
    public List<ConsumerRecord<byte[], byte[]>> last(long count, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        List<ConsumerRecord<byte[], byte[]>> found = search(starts(), ends, count, wanted, RecordSearch::newest);
        consumer.assign(partitions);
        ends.forEach(consumer::seek);
        return found.reversed();
    }

    /**
     * Returns the first records that match, in the order of time, from the tail's position to the current end of the log.
     */
    public List<ConsumerRecord<byte[], byte[]>> first(long count, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        partitions.forEach(partition -> starts.put(partition, consumer.position(partition)));
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Map<TopicPartition, Long> kept = starts();
        if (partitions.stream()
                .allMatch(one -> requireNonNull(starts.get(one)) < requireNonNull(kept.get(one))
                        || requireNonNull(starts.get(one)) > requireNonNull(ends.get(one)))) {
            throw outOfRange(starts);
        }
        kept.forEach((partition, start) -> starts.merge(partition, start, Math::max));
        return search(starts, ends, count, wanted, RecordSearch::oldest);
    }

    private Map<TopicPartition, Long> starts() {
        return remote.lookUp(partitions, () -> consumer.beginningOffsets(partitions));
    }

    private List<ConsumerRecord<byte[], byte[]>> search(
            Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends,
            long count,
            Predicate<ConsumerRecord<byte[], byte[]>> wanted,
            Way way) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        List<SearchedPartition> searched = partitions.stream()
                .map(one -> new SearchedPartition(
                        consumer, remote, one, requireNonNull(starts.get(one)), requireNonNull(ends.get(one)), wanted))
                .toList();
        // Positions of partitions that were only assigned are not known yet.
        consumer.unsubscribe();
        try {
            way.search(new RecordSearch<>(searched, count, MOST_HELD, found::add));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /** The direction of a search. */
    private interface Way {
        void search(RecordSearch<ConsumerRecord<byte[], byte[]>> search) throws IOException;
    }

    private CommandFailedException outOfRange(Map<TopicPartition, Long> asked) {
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(asked.keySet());
        Map<TopicPartition, Long> ends = consumer.endOffsets(asked.keySet());
        return new CommandFailedException("offset out of range: "
                + asked.entrySet().stream()
                        .map(entry ->
                                entry.getKey() + " has no offset " + entry.getValue() + "; its offsets range from "
                                        + starts.get(entry.getKey()) + " to " + ends.get(entry.getKey()))
                        .toList());
    }

    private boolean reached(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
