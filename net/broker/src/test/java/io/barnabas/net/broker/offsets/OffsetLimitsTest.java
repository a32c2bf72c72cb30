package io.barnabas.net.broker.offsets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that has not yet applied an offset which another coordinator has confirmed. */
class OffsetLimitsTest {

    private static final UUID TOPIC = new UUID(7, 7);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final GroupRecord.CommittedOffset CONFIRMED =
            new GroupRecord.CommittedOffset("billing", TOPIC, "orders", 0, 100, -1, "", 1, Optional.empty());

    private final FakeQuorum quorum = new FakeQuorum();
    private final List<MetadataCommand> proposed = new ArrayList<>();

    @BeforeEach
    void createTopic() {
        quorum.apply(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.PREVIOUS));
        quorum.apply(new MetadataCommand.RegisterNode(
                "c",
                1,
                new UUID(0, 1),
                List.of(new Endpoint("PLAINTEXT", "127.0.0.1", 9092)),
                "127.0.0.1:1",
                "127.0.0.1:2",
                Optional.empty(),
                new UUID(0, 0)));
        quorum.apply(new MetadataCommand.CreateTopic(TOPIC, "orders", 0, 0, List.of(List.of(1)), Map.of()));
    }

    @Test
    void lowersThatOffsetToo() throws Exception {
        assertThat(new OffsetLimits(lateQuorum()).lowerTo(Map.of(ORDERS, 40L)))
                .containsExactly(new OffsetLimits.Moved("billing", "orders", 0, 100, 40));

        assertThat(((MetadataCommand.AppendGroupRecords) proposed.getLast()).shards())
                .flatMap(MetadataCommand.ShardRecords::records)
                .containsExactly(CONFIRMED.movedTo(40, ""));
    }

    @Test
    void failsWhenItCannotCatchUp() {
        quorum.available(false);

        assertThatThrownBy(() -> new OffsetLimits(lateQuorum()).lowerTo(Map.of(ORDERS, 40L)))
                .isInstanceOf(ExecutionException.class);
    }

    /** Its records have the offset only after a command of this node. */
    private MetadataQuorum lateQuorum() {
        GroupRecords records = fake(GroupRecords.class, (_, method, arguments) -> switch (method.getName()) {
            case "groupsWithPositions" ->
                !proposed.isEmpty() && arguments[0].equals(GroupShards.of("billing")) ? Set.of("billing") : Set.of();
            case "offsets" -> List.of(CONFIRMED);
            case "progress" -> List.of();
            default -> throw new UnsupportedOperationException(method.getName());
        });
        return fake(MetadataQuorum.class, (_, method, arguments) -> {
            if (method.getName().equals("propose")) {
                proposed.add((MetadataCommand) arguments[0]);
            }
            return method.getName().equals("groupRecords") ? records : method.invoke(quorum, arguments);
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
