package io.barnabas.net.admin.message.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The state of a link's source that Kafka's protocol does not show. It includes all that was committed before the question.
 *
 * @param givenUp by topic and partition, the offset below which the source has accepted a loss; empty below feature level 10
 * @param queue the progress of the share group in the question
 * @param held all partitions that keep their records for unwritten dead letters
 */
public record SourceState(
        SourcePosition position,
        Map<String, Map<Integer, Long>> givenUp,
        List<ShareProgress> queue,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Held> held) {

    /** A partition of the source. */
    public record Held(String topic, int partition) {}

    /**
     * The topics and the share group to describe.
     *
     * @param partitions those of the share group, of which the answer may have only the first. Earlier releases always mean all.
     */
    public record Question(
            List<String> topics,
            @Nullable String queue,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<Held> partitions) {

        public Question(List<String> topics, @Nullable String queue) {
            this(topics, queue, List.of());
        }
    }

    public Optional<Long> givenUpBelow(TopicPartition id) {
        return Optional.ofNullable(givenUp.get(id.topic())).map(offsets -> offsets.getOrDefault(id.partition(), 0L));
    }
}
