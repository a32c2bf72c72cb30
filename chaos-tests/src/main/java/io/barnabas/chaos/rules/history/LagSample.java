package io.barnabas.chaos.rules.history;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The lag that the standby reported for a topic, or for the whole link, and the facts that give the real lag.
 *
 * @param askedMs a time before the status was requested
 * @param reportedMs -1 if the status said that the lag is unknown
 * @param ends the standby's ends of the partitions concerned, from after the status was received
 */
public record LagSample(Series series, long askedMs, long reportedMs, Map<TopicPartition, Long> ends) {

    /** The subject and the circumstances of a sample. */
    public enum Series {
        LINK("whole link"),
        LINK_IN_FAULT("whole link, line cut or nodes dead"),
        IDLE("idle topic"),
        IDLE_IN_FAULT("idle topic, line cut or nodes dead");

        private final String text;

        Series(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /**
     * Returns the age of the oldest acknowledged record that the standby lacked, or 0. The time is from before the
     * status and the ends are from after it, so the lag was at least this long at the moment of the status.
     */
    public long realMs(List<Write> committed) {
        return committed.stream()
                .filter(write -> write.offset() >= ends.getOrDefault(write.topicPartition(), Long.MAX_VALUE))
                .mapToLong(write -> askedMs - write.changedMs())
                .reduce(0, Math::max);
    }
}
