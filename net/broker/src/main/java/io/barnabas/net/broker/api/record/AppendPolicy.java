package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.RecordValidator;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.RequestContext;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Decides how a partition's leader takes a producer's bytes. Mirrors, drains, spaces, schedules and schemas act only through this. */
@FunctionalInterface
public interface AppendPolicy {

    /** Runs on an event loop for every batch, and must not block. */
    Decision decide(RequestContext producer, TopicInfo topic, PartitionReplica leader, ByteBuffer records);

    /** The ways to take a producer's bytes. */
    sealed interface Decision {}

    /** The topic takes no records now. */
    record Refuse(Errors error, @Nullable String message) implements Decision {}

    /** The bytes are one batch, which gets the next offsets if the validator accepts its records. */
    record Append(RecordValidator validator) implements Decision {}

    /** The bytes are batches of another log. Each names its offset, so that none can be skipped. */
    record Copy(List<ByteBuffer> batches) implements Decision {}
}
