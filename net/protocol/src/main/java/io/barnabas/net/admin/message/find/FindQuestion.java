package io.barnabas.net.admin.message.find;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A search on its way to a node.
 *
 * @param leaderPart null when the node is to ask the leaders
 */
public record FindQuestion(FindRequest request, @Nullable LeaderPart leaderPart) {

    /** The most encodings of a key that leaders of all releases accept. */
    public static final int MAX_KEYS = 1_000;

    public FindQuestion {
        if (request == null) {
            throw new IllegalArgumentException("the search is empty");
        }
    }

    /**
     * The addition to a request with which a node searches only the partitions that it leads.
     *
     * @param keys the encodings of the key
     * @param clientId the client whose quota applies
     * @param topicId the id of the topic, whose name may have been reused; null from an earlier release
     */
    public record LeaderPart(
            List<byte[]> keys,
            @Nullable String clientId,
            @Nullable UUID topicId) {

        public LeaderPart {
            keys = List.copyOf(keys);
            if (keys.size() > MAX_KEYS) {
                throw new IllegalArgumentException("the key has more than " + MAX_KEYS + " encodings");
            }
        }
    }
}
