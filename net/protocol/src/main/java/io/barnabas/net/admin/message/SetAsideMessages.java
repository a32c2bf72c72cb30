package io.barnabas.net.admin.message;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The requests about a node's set-aside logs, and their answers. */
public final class SetAsideMessages {

    private SetAsideMessages() {}

    /** A request about the logs with some ids. Only a read uses the file and the position. */
    public record Query(List<String> ids, String file, long position) {

        public Query {
            Objects.requireNonNull(file);
            ids = List.copyOf(ids);
            if (position < 0) {
                throw new IllegalArgumentException("the position is negative");
            }
        }

        public static Query of(List<String> ids) {
            return new Query(ids, "", 0);
        }
    }

    /**
     * One set-aside log.
     *
     * @param id unique on its node
     * @param topicId the start of the topic's id, which distinguishes topics that have had the same name
     * @param code the name of the reason; null from release 0.4.0
     */
    public record Log(
            int node,
            String id,
            String topic,
            String topicId,
            int partition,
            long bytes,
            long timeMs,
            String reason,
            @Nullable String code,
            String path) {}

    /**
     * The logs of a node. Its offline directories may have further ones.
     *
     * @param undecided the number of further logs, which will soon be erased or listed
     */
    public record Listing(List<Log> logs, List<String> offlineDirectories, long undecided) {}

    /**
     * The files of a log.
     *
     * @param segments their names by base offset
     * @param journaled the file with batches from the journal
     * @param startOffset 0 when it is not known
     * @param reachedOffset an offset that the log is known to have reached
     */
    public record Contents(
            SortedMap<Long, String> segments, @Nullable String journaled, long startOffset, long reachedOffset) {}

    /**
     * The description of the batches in a response.
     *
     * @param fault the damage that follows them
     * @param next the position of the next part; -1 at the end of the file
     */
    public record Part(@Nullable String fault, long next) {}

    /** The batches of a part of a file. */
    public record Batches(Part content, ByteBuffer batches) {}
}
