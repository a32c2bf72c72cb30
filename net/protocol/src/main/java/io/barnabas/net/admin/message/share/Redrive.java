package io.barnabas.net.admin.message.share;

import io.barnabas.metadata.rules.image.RedriveIntent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * Writes a share group's dead letters back to their source partitions, for the command and the console. Any user who may
 * write to the dead letter topic can forge a letter's source, so only partitions that the group reads are destinations. A
 * letter that is not written stays in the dead letter topic, and blocks no other.
 *
 * @param <X> the exception that ends a redrive
 */
public final class Redrive<X extends Exception> {

    /** A larger record is written alone. */
    static final int BATCH_BYTES = 512 << 10;

    static final int BATCH_RECORDS = 500;

    /** Access to the cluster, with the permissions of the user who redrives. */
    public interface Cluster<X extends Exception> {

        /** Returns the partitions in which the group has a start offset. */
        Set<TopicPartition> groupPartitions() throws X;

        /** Reads the record that a letter points to; empty if it was deleted. */
        Optional<SimpleRecord> original(TopicPartition source, long offset) throws X, TooLargeException;

        /** Fails unless the user may write to the partitions and commit the progress. */
        void requirePermissions(Collection<TopicPartition> destinations) throws X;

        /** Sends letters of one partition as a {@link RedriveBatch}. Each list has one destination. */
        RedriveBatch.Outcome writeOnce(List<List<Letter>> batches) throws X;

        /** Returns the progress in a partition of the dead letter topic, which the redrive changes. */
        RedriveProgress progress(int partition);
    }

    /** The record that a letter points to exceeds the memory for one record. */
    public static final class TooLargeException extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /**
     * A record to write, with the partition and offset of its dead letter.
     *
     * @param from the offset from which on no other letter of the group precedes it unsent
     */
    public record Letter(int partition, long from, long offset, TopicPartition destination, SimpleRecord record) {}

    /**
     * The numbers of dead letters by outcome.
     *
     * @param topics the redriven letters by destination
     * @param gone the letters whose original records were deleted
     * @param foreign the letters whose source is not a partition of the group
     * @param rejected the letters that their destination rejects
     * @param problems one sentence for each reason why letters were left
     */
    public record Result(
            SortedMap<String, Integer> topics, int gone, int foreign, int rejected, List<String> problems) {

        public int redriven() {
            return topics.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    private final Cluster<X> cluster;
    private final boolean dryRun;
    private final Set<TopicPartition> groupPartitions;
    private final List<Letter> batch = new ArrayList<>();
    private final SortedMap<String, Integer> topics = new TreeMap<>();
    private long batchBytes;
    private int gone;
    private int foreign;
    private int rejected;
    private int untracked;
    private int tooLarge;
    private String lastRejection = "";

    public Redrive(Cluster<X> cluster, boolean dryRun) throws X {
        this.cluster = cluster;
        this.dryRun = dryRun;
        this.groupPartitions = cluster.groupPartitions();
    }

    /** Redrives the dead letter at a partition and offset, at the latest in {@link #finish}. */
    public void add(int partition, long offset, SimpleRecord letter) throws X {
        LetterNotes notes = new LetterNotes(List.of(letter.headers()));
        if (!groupPartitions.contains(notes.source())) {
            foreign++;
            return;
        }
        Optional<SimpleRecord> record;
        try {
            record = letter.key() != null || letter.value() != null
                    ? Optional.of(letter)
                    : cluster.original(notes.source(), notes.offset())
                            .filter(found -> notes.matchesTimestamp(found.timestamp()));
        } catch (TooLargeException e) {
            tooLarge++;
            return;
        }
        if (record.isEmpty()) {
            gone++;
            return;
        }
        SimpleRecord copy = copy(record.get());
        int size = DefaultRecordBatch.sizeInBytes(List.of(copy));
        if (batchBytes + size > BATCH_BYTES || batch.size() == BATCH_RECORDS) {
            flush();
        }
        batch.add(new Letter(partition, cluster.progress(partition).firstWith(offset), offset, notes.source(), copy));
        batchBytes += size;
    }

    /** Returns a record without the letter's headers, which does not retain the buffer that it was read from. */
    private static SimpleRecord copy(SimpleRecord record) {
        return new SimpleRecord(
                RecordBatch.NO_TIMESTAMP,
                Utils.toNullableArray(record.key()),
                Utils.toNullableArray(record.value()),
                LetterNotes.without(List.of(record.headers())).stream()
                        .map(header -> new RecordHeader(header.key(), header.value()))
                        .toArray(Header[]::new));
    }

    /** Writes the remaining letters. */
    public Result finish() throws X {
        flush();
        List<String> problems = new ArrayList<>();
        if (gone > 0) {
            problems.add(left(gone, "the original records were deleted"));
        }
        if (foreign > 0) {
            problems.add(
                    left(foreign, "the group has no offset in the source partition, so the headers may be forged"));
        }
        if (rejected > 0) {
            problems.add(left(rejected, "the topic rejects the records: " + lastRejection));
        }
        if (tooLarge > 0) {
            problems.add(
                    left(tooLarge, "the records exceed the node's limit for one record; use 'barnabas group redrive'"));
        }
        if (untracked > 0) {
            problems.add(left(
                    untracked,
                    "too many gaps lie between the redriven dead letters to track them. Redrive without a filter,"
                            + " or fix the reason why the others are left, and run the redrive again"));
        }
        return new Result(topics, gone, foreign, rejected, problems);
    }

    private static String left(int count, String reason) {
        return count + (count == 1 ? " dead letter" : " dead letters") + " cannot be redriven, because " + reason;
    }

    private void flush() throws X {
        List<Letter> letters = List.copyOf(batch);
        batch.clear();
        batchBytes = 0;
        if (letters.isEmpty()) {
            return;
        }
        // Letters that are written but cannot be committed would be written again by every run.
        cluster.requirePermissions(
                letters.stream().map(Letter::destination).distinct().toList());
        if (dryRun) {
            count(letters);
            return;
        }
        for (List<Letter> some : grouped(letters, Letter::partition)) {
            redriveTogether(some);
        }
    }

    private static List<List<Letter>> grouped(List<Letter> letters, Function<Letter, Object> key) {
        return List.copyOf(letters.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private static List<RedriveIntent.Range> ranges(List<Letter> letters) {
        return letters.stream()
                .map(letter -> new RedriveIntent.Range(letter.from(), letter.offset()))
                .toList();
    }

    /** Has the node write letters of one partition to all their destinations at once. What it leaves is sent for each alone. */
    private void redriveTogether(List<Letter> letters) throws X {
        RedriveProgress progress = cluster.progress(letters.getFirst().partition());
        List<List<Letter>> batches = grouped(letters, Letter::destination);
        if (batches.size() > 1) {
            if (batches.size() > RedriveBatch.MOST_BATCHES || !progress.hasRoomForAnyOf(ranges(letters))) {
                redriveTogether(letters.subList(0, letters.size() / 2));
                redriveTogether(letters.subList(letters.size() / 2, letters.size()));
                return;
            }
            write(batches, progress);
        }
        for (List<Letter> alike : batches) {
            redriveOnce(alike);
        }
    }

    private RedriveBatch.Outcome write(List<List<Letter>> batches, RedriveProgress progress) throws X {
        RedriveBatch.Outcome outcome = cluster.writeOnce(batches);
        progress.restore(outcome.position(), outcome.text());
        for (int i = 0; i < batches.size(); i++) {
            if (i == 0 ? outcome.written() : outcome.moreWritten().contains(i - 1)) {
                topics.merge(
                        batches.get(i).getFirst().destination().topic(),
                        batches.get(i).size(),
                        Integer::sum);
            }
        }
        return outcome;
    }

    /** Has the node write the letters that no other redrive has written. A batch that it leaves is retried in halves. */
    private void redriveOnce(List<Letter> wanted) throws X {
        RedriveProgress progress = cluster.progress(wanted.getFirst().partition());
        List<Letter> letters = wanted.stream()
                .filter(letter -> !progress.contains(letter.offset()))
                .toList();
        if (letters.isEmpty()) {
            return;
        }
        RedriveBatch.Outcome outcome = write(List.of(letters), progress);
        if (outcome.written()) {
            return;
        }
        if (letters.size() > 1) {
            redriveOnce(letters.subList(0, letters.size() / 2));
            redriveOnce(letters.subList(letters.size() / 2, letters.size()));
        } else if (!outcome.rejection().isEmpty()) {
            rejected++;
            lastRejection = outcome.rejection();
        } else if (!progress.contains(letters.getFirst().offset())) {
            untracked++;
        }
    }

    /** Counts the letters of a dry run, as far as the progress could track them. */
    private void count(List<Letter> letters) {
        if (isTrackable(letters)) {
            for (Letter letter : letters) {
                cluster.progress(letter.partition()).add(letter.from(), letter.offset());
                topics.merge(letter.destination().topic(), 1, Integer::sum);
            }

        } else if (letters.size() > 1) {
            count(letters.subList(0, letters.size() / 2));
            count(letters.subList(letters.size() / 2, letters.size()));
        } else {
            untracked++;
        }
    }

    private boolean isTrackable(List<Letter> letters) {
        return letters.stream().collect(Collectors.groupingBy(Letter::partition)).entrySet().stream()
                .allMatch(some -> cluster.progress(some.getKey()).hasRoomForAnyOf(ranges(some.getValue())));
    }
}
