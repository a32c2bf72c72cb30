package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.UUID;

/**
 * A batch of a redrive that may have been written, and that its progress may lack. The names of the components are stored at level 10.
 *
 * @param fromOffset the destination's end before the write
 */
public record RedriveIntent(
        @Tag(1) long producerId,
        @Tag(2) UUID topicId,
        @Tag(3) UUID destinationId,
        @Tag(4) long fromOffset,
        @Tag(5) Letters letters) {

    /** Letters from a partition of a group's dead letter topic, and their destination. */
    public record Letters(
            @Tag(1) String group,
            @Tag(2) String topic,
            @Tag(3) int partition,
            @Tag(4) List<Range> ranges,
            @Tag(5) String destination,
            @Tag(6) int destinationPartition) {

        public Letters {
            ranges = List.copyOf(ranges);
        }
    }

    /** The offset of a letter, and the first offset that is marked along with it. */
    public record Range(@Tag(1) long from, @Tag(2) long offset) {

        public Range {
            if (from < 0 || from > offset || offset == Long.MAX_VALUE) {
                throw new IllegalArgumentException(from + "-" + offset + " is not a range of offsets");
            }
        }
    }
}
