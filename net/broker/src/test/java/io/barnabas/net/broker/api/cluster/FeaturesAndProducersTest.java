package io.barnabas.net.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.api.transaction.DescribeProducersHandler;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.Requests;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeaturesAndProducersTest {

    @TempDir
    Path directory;

    private final Caller caller = new Caller();
    private FakeBroker broker;

    @BeforeEach
    void open() {
        broker = new FakeBroker(directory);
    }

    @AfterEach
    void close() {
        caller.close();
        broker.close();
    }

    @Test
    void tellsTheProducersOfWhatIsCommitted() throws Exception {
        broker.createTopic("orders", 2);
        append(0, 7, 3, 0, 2);
        append(0, 7, 3, 2, 5);
        append(0, 8, 0, 0, 1);
        broker.fake("orders", 0).hold();
        append(0, 9, 0, 0, 1);

        List<PartitionResponse> partitions = describe("orders", 0, 1);
        assertThat(partitions.get(0).activeProducers())
                .extracting(
                        ProducerState::producerId,
                        ProducerState::producerEpoch,
                        ProducerState::lastSequence,
                        ProducerState::coordinatorEpoch,
                        ProducerState::currentTxnStartOffset)
                .containsExactlyInAnyOrder(tuple(7L, 3, 6, -1, -1L), tuple(8L, 0, 0, -1, -1L));
        assertThat(partitions.get(1).activeProducers()).isEmpty();
        assertThat(partitions).extracting(PartitionResponse::errorCode).containsOnly(Errors.NONE.code());
    }

    @Test
    void saysWhichPartitionsCannotBeDescribedHere() throws Exception {
        broker.createTopic("orders", 1);
        broker.createTopicElsewhere("elsewhere", 2);
        assertThat(describe("orders", -1, 1))
                .extracting(PartitionResponse::errorCode)
                .containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(describe("nothing", 0).getFirst().errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(describe("elsewhere", 0).getFirst().errorCode()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
    }

    private List<PartitionResponse> describe(String topic, Integer... partitions) throws Exception {
        DescribeProducersRequestData request = new DescribeProducersRequestData();
        request.topics().add(new TopicRequest().setName(topic).setPartitionIndexes(List.of(partitions)));
        return caller.call(new DescribeProducersHandler(broker), 0, request)
                .topics()
                .getFirst()
                .partitions();
    }

    private void append(int partition, long producer, int epoch, int sequence, int records) {
        SimpleRecord[] batch = new SimpleRecord[records];
        for (int i = 0; i < records; i++) {
            batch[i] = new SimpleRecord(1_000 + i, new byte[] {1}, new byte[] {2});
        }
        broker.fake("orders", partition)
                .append(
                        MemoryRecords.withIdempotentRecords(Compression.NONE, producer, (short) epoch, sequence, batch)
                                .buffer(),
                        Acks.MAJORITY);
    }

    @ParameterizedTest
    @CsvSource({
        "barnabas.metadata.version, 10, NONE, ''",
        "barnabas.metadata.version, 12, INVALID_UPDATE_VERSION, supports levels 1 to 11",
        "barnabas.metadata.version, 0, INVALID_UPDATE_VERSION, level 0 is not supported",
        "metadata.version, 33, NONE, ''",
        "metadata.version, 25, INVALID_UPDATE_VERSION, cannot be downgraded to 25",
        "group.version, 1, NONE, ''",
        "group.version, 2, INVALID_UPDATE_VERSION, its levels are 0 to 1",
        "streams.version, 1, NONE, ''",
        "streams.version, 0, INVALID_UPDATE_VERSION, cannot be downgraded to 0",
        "other.version, 1, INVALID_UPDATE_VERSION, is unknown",
    })
    void grantsTheLevelItHasAndNoOther(String feature, int level, Errors error, String message) throws Exception {
        assertThat(FeatureLevels.NEWEST).isEqualTo(11);
        UpdateFeaturesHandler handler = new UpdateFeaturesHandler(broker);
        for (int version = 0; version <= 2; version++) {
            UpdateFeaturesResponseData response = caller.call(handler, version, Requests.upgrade(feature, level));
            boolean each = version < 2;
            String said = each ? response.results().find(feature).errorMessage() : response.errorMessage();
            assertThat(each ? response.results().find(feature).errorCode() : response.errorCode())
                    .as("v%d: %s", version, said)
                    .isEqualTo(error.code());
            assertThat(said == null ? "" : said).contains(message);
        }
    }

    @Test
    void theLevelRisesOnceEveryNodeKnowsIt() throws Exception {
        UpdateFeaturesHandler handler = new UpdateFeaturesHandler(broker);
        int level = FeatureLevels.NEWEST;
        UpdateFeaturesResponseData refused = caller.call(handler, 2, Requests.upgrade(FeatureLevels.NAME, level));
        assertThat(refused.errorCode()).isEqualTo(Errors.INVALID_UPDATE_VERSION.code());
        assertThat(refused.errorMessage()).contains("node 2 does not respond", "--lost 3");
        UpdateFeaturesRequestData withoutLost =
                Requests.upgrade(FeatureLevels.NAME, level).setValidateOnly(true);
        Tags.LOST_NODES.put(withoutLost, 2L);
        assertThat(caller.call(handler, 2, withoutLost).errorMessage()).startsWith("node 3 does not respond");
        Tags.LOST_NODES.put(withoutLost, 2L, 3L);
        assertThat(caller.call(handler, 2, withoutLost).errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(broker.quorum().image().featureLevel()).isEqualTo(FeatureLevels.PREVIOUS);

        broker.quorum().apply(new MetadataCommand.UnregisterNode(2));
        broker.quorum().apply(new MetadataCommand.UnregisterNode(3));
        UpdateFeaturesResponseData tried = caller.call(
                handler, 2, Requests.upgrade(FeatureLevels.NAME, level).setValidateOnly(true));
        assertThat(tried.errorCode()).isEqualTo(Errors.NONE.code());
        UpdateFeaturesRequestData mixed = Requests.upgrade(FeatureLevels.NAME, level);
        mixed.featureUpdates().add(new UpdateFeaturesRequestData.FeatureUpdateKey().setFeature("other.version"));
        assertThat(caller.call(handler, 2, mixed).errorMessage()).contains("is unknown");
        assertThat(broker.quorum().image().featureLevel()).isEqualTo(FeatureLevels.PREVIOUS);
        assertThat(caller.call(handler, 2, Requests.upgrade(FeatureLevels.NAME, level))
                        .errorCode())
                .isEqualTo(Errors.NONE.code());
        assertThat(broker.quorum().image().featureLevel()).isEqualTo(level);
        assertThat(caller.call(handler, 2, Requests.upgrade("streams.version", 1))
                        .errorCode())
                .isZero();
        assertThat(caller.call(handler, 2, Requests.upgrade(FeatureLevels.NAME, 1))
                        .errorMessage())
                .contains("cannot be downgraded to 1");
    }
}
