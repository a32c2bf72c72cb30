package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;

/** The reply to an accepted command. */
public sealed interface CommandReply {

    /** The command is done, without further content. */
    @Tag(2)
    record Done() implements CommandReply {}

    /** The epoch of a registration. */
    @Tag(3)
    record NodeEpoch(long epoch) implements CommandReply {}

    /** The id that is reserved for a new node. */
    @Tag(70)
    record NodeId(@Tag(1) int id) implements CommandReply {}

    /** The topic as created, placement included. */
    @Tag(4)
    record TopicCreated(TopicInfo topic) implements CommandReply {}

    /** Producer ids {@code first} to {@code first + count - 1}. */
    @Tag(5)
    record ProducerIds(@Tag(1) long first, @Tag(2) int count) implements CommandReply {}

    /** The records are written, except those of {@code refusedShards}, whose epoch or number was stale. */
    @Tag(7)
    record GroupRecordsAppended(@Tag(1) List<Integer> refusedShards) implements CommandReply {}
}
