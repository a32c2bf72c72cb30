package io.barnabas.net.feature.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.net.broker.Traffic;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One node's share of the sizes and the traffic of topics. Nodes send it to each other as JSON.
 *
 * @param ageMs the time for which the node has recorded traffic
 * @param topics by name
 * @param partitions by number, if one topic was asked for
 * @param history the rates in steps, of which the last ends now
 */
record NodeTopicUsage(long ageMs, Map<String, Share> topics, Map<Integer, Share> partitions, List<Traffic> history) {

    /**
     * A share of a topic or a partition. The shares of all nodes add up.
     *
     * @param led the number of partitions that the node leads; records and bytes are those of these partitions
     * @param records the offsets from the log start offset to the high watermark
     * @param bytes the bytes on the leader's disk
     * @param remoteBytes the bytes in the remote storage
     * @param diskBytes the bytes of all replicas, led or not
     * @param rates the rates in the last step; null without traffic
     */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    record Share(
            int led,
            long records,
            long bytes,
            long remoteBytes,
            long diskBytes,
            @Nullable Traffic rates) {

        static final Share NONE = new Share(0, 0, 0, 0, 0, null);

        static Share of(Traffic rates) {
            return new Share(0, 0, 0, 0, 0, rates);
        }

        Share plus(Share other) {
            return new Share(
                    led + other.led,
                    records + other.records,
                    bytes + other.bytes,
                    remoteBytes + other.remoteBytes,
                    diskBytes + other.diskBytes,
                    rates == null ? other.rates : other.rates == null ? rates : rates.plus(other.rates));
        }
    }
}
