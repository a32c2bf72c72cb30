package io.barnabas.net.feature.share.partition;

import java.util.UUID;

/** The key of a share group's state in one partition. */
public record SharePlace(String group, UUID topicId, int partition) {

    @Override
    public String toString() {
        return "share group " + group + " in partition " + partition + " of topic " + topicId;
    }
}
