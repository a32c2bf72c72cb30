package io.barnabas.net.broker.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.api.ControlledCluster;
import io.barnabas.net.broker.api.topic.CreateTopicsHandler;
import io.barnabas.net.broker.connection.testing.StandaloneBroker;
import io.barnabas.net.feature.balance.BalanceFeature;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replication factor that a topic gets when its creator names none. */
class DefaultReplicationFactorTest {

    private static final String FACTOR = "default.replication.factor";
    private static final String AUTO = "default.replication.factor.auto";

    @AutoClose
    private final Caller caller = new Caller();

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 1, 2", "3, 1, 3", "5, 2, 3", "5, 4, 4", "2, 4, 2"})
    void theAutomaticFactorFollowsTheNodes(int nodes, String minInsyncReplicas, int expected) throws Exception {
        ControlledCluster cluster =
                new ControlledCluster(nodes, Map.of(AUTO, "true", "min.insync.replicas", minInsyncReplicas));

        assertThat(factorOfNewTopic(cluster)).isEqualTo(expected);
        DescribeConfigsResourceResult described = describe(cluster);
        assertThat(described.value()).isEqualTo(Integer.toString(expected));
        assertThat(described.configSource()).isEqualTo(ConfigSource.DEFAULT_CONFIG.id());
        assertThat(described.synonyms())
                .extracting(DescribeConfigsSynonym::value)
                .containsExactly(described.value());
    }

    @Test
    void beforeTheUpgradeTheFactorIsOne() throws Exception {
        assertThat(factorOfNewTopic(new ControlledCluster(3, Map.of()))).isEqualTo(1);
    }

    @Test
    void aNodeThatIsDownCountsAndADecommissionedOneDoesNot() throws Exception {
        ControlledCluster cluster = new ControlledCluster(3, Map.of(AUTO, "true"));

        cluster.fence(3);
        assertThat(factorOfNewTopic(cluster)).isEqualTo(3);

        cluster.quorum()
                .apply(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Node(3), Map.of(NodeOverrides.DECOMMISSIONED, "true"), List.of()));
        assertThat(factorOfNewTopic(cluster)).isEqualTo(2);
    }

    @Test
    void theOperatorsValueWins() throws Exception {
        ControlledCluster cluster = new ControlledCluster(3, Map.of(AUTO, "true", FACTOR, "1"));
        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        assertThat(factorOfNewTopic(cluster)).isEqualTo(1);

        assertThat(setForAllNodes(cluster, "2").errorCode()).isZero();

        assertThat(factorOfNewTopic(cluster)).isEqualTo(2);
        assertThat(describe(cluster).configSource()).isEqualTo(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG.id());
    }

    @Test
    void aFactorThatTheClusterCannotUseIsRefused() throws Exception {
        ControlledCluster cluster = new ControlledCluster(3, Map.of());

        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        assertThat(setForAllNodes(cluster, "4").errorMessage()).contains("need 4 nodes", "has 3");

        assertThat(factorOfNewTopic(cluster)).isEqualTo(1);
    }

    private int factorOfNewTopic(ControlledCluster cluster) throws Exception {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(true);
        request.topics()
                .add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) -1));
        return caller.call(new CreateTopicsHandler(cluster), 7, request)
                .topics()
                .find("orders")
                .replicationFactor();
    }

    private DescribeConfigsResourceResult describe(ControlledCluster cluster) throws Exception {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(Type.BROKER.id())
                        .setResourceName(Integer.toString(cluster.nodeId()))
                        .setConfigurationKeys(List.of(FACTOR))));
        return caller.call(new DescribeConfigsHandler(cluster), 4, request)
                .results()
                .getFirst()
                .configs()
                .getFirst();
    }

    private AlterConfigsResourceResponse setForAllNodes(ControlledCluster cluster, String factor) throws Exception {
        AlterConfigsResource nodes =
                new AlterConfigsResource().setResourceType(Type.BROKER.id()).setResourceName("");
        nodes.configs().add(new AlterableConfig().setName(FACTOR).setValue(factor));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(nodes);
        NodeChecks checks = new NodeChecks(new BalanceFeature(cluster).decommissioner(), StandaloneBroker.WITHOUT_TLS);
        return caller.call(new IncrementalAlterConfigsHandler(cluster, checks), 1, request)
                .responses()
                .getFirst();
    }
}
