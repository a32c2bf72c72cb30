package io.barnabas.net.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.StoredDefault;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.broker.api.topic.MetadataHandler;
import io.barnabas.net.broker.health.rules.DefaultsFindings;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.StoredDefaults;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The reports of a node's file, and what the node and its operator see of the cluster's decision. */
class DefaultsReporterTest {
    @AutoClose
    private final Caller caller = new Caller();

    @Test
    void theNewDefaultsBeginWithTheFirstReportAtTheNewLevel() {
        ControlledCluster cluster = new ControlledCluster(3, Map.of());
        DefaultsReporter reporter = new DefaultsReporter(cluster);
        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(10));
        assertThat(reporter.isDue()).isFalse();
        assertThat(cluster.nodeSettings().defaultReplicationFactor()).isEqualTo(1);
        assertThat(sources(cluster, "min.insync.replicas"))
                .containsExactly(new Setting.Source("min.insync.replicas", "1", ConfigSource.DEFAULT_CONFIG));

        upgrade(cluster, 3);
        assertThat(reporter.isDue()).isFalse();
        assertThat(cluster.nodeSettings().defaultReplicationFactor()).isEqualTo(3);
        assertThat(sources(cluster, "min.insync.replicas"))
                .containsExactly(new Setting.Source("min.insync.replicas", "2", ConfigSource.DEFAULT_CONFIG));
    }

    @Test
    void aProducerWaitsForTheVotersOfANewCluster() throws Exception {
        ControlledCluster cluster = new ControlledCluster(1, Map.of());
        upgrade(cluster, 3);
        MetadataRequestData request = new MetadataRequestData()
                .setAllowAutoTopicCreation(true)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName("orders")));

        assertThat(caller.call(new MetadataHandler(cluster), 12, request)
                        .topics()
                        .find("orders")
                        .errorCode())
                .isEqualTo(Errors.LEADER_NOT_AVAILABLE.code());
        assertThat(cluster.image().topics()).isEmpty();
        assertThat(DefaultsFindings.of(cluster.image()))
                .extracting(Finding::advice)
                .satisfiesExactly(
                        advice -> assertThat(advice).contains("quorum remove-voter 2"),
                        advice -> assertThat(advice).contains("quorum remove-voter 3"));

        upgrade(cluster, 1);
        assertThat(DefaultsFindings.of(cluster.image())).isEmpty();
        assertThat(cluster.nodeSettings().defaultReplicationFactor()).isEqualTo(1);
    }

    @Test
    void aNodeThatDiffersUsesTheClustersValuesAndIsNamed() {
        ControlledCluster cluster = new ControlledCluster(2, Map.of("default.replication.factor", "1"));
        upgrade(cluster, 2);
        cluster.quorum()
                .apply(new MetadataCommand.ReportDefaults(
                        2,
                        cluster.image().node(2).orElseThrow().epoch(),
                        StoredDefaults.of(Map.of("log.retention.hours", "-1")),
                        List.of(1, 2)));

        assertThat(cluster.nodeSettings().defaultReplicationFactor()).isEqualTo(2);
        assertThat(sources(cluster, "retention.ms").getFirst())
                .isEqualTo(new Setting.Source("log.retention.ms", "-1", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG));
        assertThat(DefaultsFindings.of(cluster.image()))
                .extracting(Finding::line)
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("Node 1 has log.retention.ms=604800000", "Set log.retention.ms=-1"),
                        line -> assertThat(line).contains("Node 1 has default.replication.factor=1", "auto=true"));

        cluster.quorum()
                .apply(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Node(1), Map.of("log.retention.ms", "5"), List.of()));
        assertThat(cluster.nodeSettings().inForce()).containsEntry("log.retention.ms", "-1");
        assertThat(DefaultsFindings.of(cluster.image()).getFirst().advice())
                .contains("config unset node:1 log.retention.ms");
    }

    @Test
    void everyStoredDefaultIsASettingWithAValue() {
        assertThat(StoredDefaults.of(Map.of()).values()).containsOnlyKeys(StoredDefault.values());
    }

    private static void upgrade(ControlledCluster cluster, int voters) {
        List<QuorumStatus.Member> members = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> new QuorumStatus.Member(id, -1, -1))
                .toList();
        cluster.quorum().status(new QuorumStatus(1, 1, 0, members, List.of()));
        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        new DefaultsReporter(cluster).report().join();
    }

    private static List<Setting.Source> sources(ControlledCluster cluster, String topicSetting) {
        return TopicConfigs.all()
                .get(topicSetting)
                .sources(Map.of(), ConfigSource.TOPIC_CONFIG, cluster.nodeSettings());
    }
}
