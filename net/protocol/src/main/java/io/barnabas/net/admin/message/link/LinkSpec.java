package io.barnabas.net.admin.message.link;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a link, as a command sends it. In an update, null keeps the present value.
 *
 * @param id of a new link; the command draws it, so that a repeated request creates no second link
 * @param settings of the clients for the source, with passwords and the content of key stores
 * @param topics names, and expressions that begin with {@code ^}; none selects all topics
 * @param dryRun whether to make the checks only
 */
public record LinkSpec(
        @Nullable UUID id,
        @Nullable List<String> addresses,
        @Nullable Map<String, String> settings,
        @Nullable List<String> topics,
        @Nullable Integer replicationFactor,
        boolean dryRun) {

    /** Returns this definition for a dry run. */
    public LinkSpec rehearsal() {
        return new LinkSpec(id, addresses, settings, topics, replicationFactor, true);
    }

    /** Leaves out the settings. */
    @Override
    public String toString() {
        return "topics " + topics + " from " + addresses;
    }
}
