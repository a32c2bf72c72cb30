package io.barnabas.net.common.kafkaclient;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts the id of a topic between Java's type, which the metadata have, and Kafka's. */
public final class TopicIds {

    private TopicIds() {}

    public static UUID toJava(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static Uuid toKafka(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
