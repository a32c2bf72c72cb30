package io.barnabas.net.admin.message.share;

import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.RedriveIntent.Range;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A request to write dead letters to their source partition, unless one of them was redriven before.
 *
 * @param records one record batch
 */
public record RedriveBatch(Letters letters, ByteBuffer records) {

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

        public RedriveIntent.Letters stored() {
            return new RedriveIntent.Letters(group, topic, partition, ranges, destination, destinationPartition);
        }

        /** Describes letters that have the same partition and destination. */
        public static Letters of(String group, String topic, List<Redrive.Letter> letters) {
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
     */
    public record Outcome(boolean written, String rejection, long position, String text) {}
}
