package io.barnabas.net.admin.message.share;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.RedriveIntent.Range;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A request to write dead letters to their source partition, unless one of them was redriven before.
 *
 * @param records one record batch
 * @param more batches of other letters from the same partition, for other destinations. The node may write them at the same time
 */
public record RedriveBatch(Letters letters, ByteBuffer records, List<RedriveBatch> more) {
    /** The most batches of a request. After a failure, they are settled one after the other. */
    static final int MOST_BATCHES = 100;

    public RedriveBatch {
        more = List.copyOf(more);
        List<Letters> all = Stream.concat(Stream.of(letters), more.stream().map(RedriveBatch::letters))
                .toList();
        List<Long> offsets = all.stream()
                .flatMap(some -> some.ranges().stream())
                .map(Range::offset)
                .toList();
        if (!more.isEmpty()
                && (all.size() > MOST_BATCHES
                        || offsets.size() > Redrive.BATCH_RECORDS
                        || Set.copyOf(offsets).size() < offsets.size()
                        || !all.stream().allMatch(letters::hasOriginOf))) {
            throw new IllegalArgumentException("a redrive takes up to " + MOST_BATCHES + " batches with "
                    + Redrive.BATCH_RECORDS + " different letters of one group and partition");
        }
    }

    /** Creates a request with one batch. */
    public RedriveBatch(Letters letters, ByteBuffer records) {
        this(letters, records, List.of());
    }

    /** Returns the request for lists of letters, of which each has one destination. */
    public static RedriveBatch of(
            String group,
            String topic,
            List<List<Redrive.Letter>> batches,
            Function<List<Redrive.Letter>, ByteBuffer> encoder) {
        List<RedriveBatch> all = batches.stream()
                .map(letters -> new RedriveBatch(Letters.of(group, topic, letters), encoder.apply(letters)))
                .toList();
        return new RedriveBatch(all.getFirst().letters(), all.getFirst().records(), all.subList(1, all.size()));
    }

    /** This batch, and the further ones. */
    public List<RedriveBatch> all() {
        return Stream.concat(Stream.of(this), more.stream()).toList();
    }

    /** Letters from a partition of a group's dead letter topic, and their destination. */
    public record Letters(
            String group,
            String topic,
            int partition,
            List<Range> ranges,
            String destination,
            int destinationPartition) {

        public Letters {
            if (group == null
                    || topic == null
                    || destination == null
                    || ranges == null
                    || ranges.isEmpty()
                    || ranges.size() > Redrive.BATCH_RECORDS) {
                throw new IllegalArgumentException(
                        "a redrive needs a group, two topics, and 1 to " + Redrive.BATCH_RECORDS + " letters");
            }
            ranges = List.copyOf(ranges);
        }

        private boolean hasOriginOf(Letters other) {
            return group.equals(other.group) && topic.equals(other.topic) && partition == other.partition;
        }

        public RedriveIntent.Letters stored() {
            return new RedriveIntent.Letters(group, topic, partition, ranges, destination, destinationPartition);
        }

        /** Describes letters that have the same partition and destination. */
        private static Letters of(String group, String topic, List<Redrive.Letter> letters) {
            Redrive.Letter first = letters.getFirst();
            return new Letters(
                    group,
                    topic,
                    first.partition(),
                    letters.stream()
                            .map(letter -> new Range(letter.from(), letter.offset()))
                            .toList(),
                    first.destination().topic(),
                    first.destination().partition());
        }
    }

    /**
     * The answer, with the stored {@link RedriveProgress}.
     *
     * @param written whether this request has written the batch
     * @param rejection why the destination rejects the batch; empty if it does not
     * @param moreWritten the indexes of those further batches that this request has written
     */
    public record Outcome(
            boolean written,
            String rejection,
            long position,
            String text,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Integer> moreWritten) {
        public Outcome {
            moreWritten = moreWritten == null ? List.of() : List.copyOf(moreWritten);
        }
    }
}
