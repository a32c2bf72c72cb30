package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.ComparedCopy;
import io.barnabas.net.common.compare.RangeReader;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.common.config.DynamicKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** The command's own cluster as the final comparison reads it, through Kafka's clients. */
record ComparedCluster(ClusterReader here, CopiedGroups groups) implements ComparedCopy {

    @Override
    public List<TopicPartition> topics(Description into, Collection<String> names) {
        return here.topics(into, names);
    }

    @Override
    public Set<TopicPartition> records(
            Description into, Map<TopicPartition, RecordTally> tallies, RangeReader.Listener progress) {
        return here.records(into, tallies, progress);
    }

    @Override
    public void positions(Description into, Collection<CopiedItem> items) {
        here.positions(into, items);
    }

    @Override
    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return here.cluster().offsets(here.admin(), partitions, OffsetSpec.earliest());
    }

    @Override
    public long size(TopicPartition id) {
        TopicDescription topic = requireNonNull(here.cluster()
                .get(here.admin().describeTopics(List.of(id.topic())).allTopicNames())
                .get(id.topic()));
        return Stream.ofNullable(topic.partitions().get(id.partition()).leader())
                .flatMap(leader -> here.cluster().logDirs(here.admin(), leader.id()).values().stream())
                .flatMap(directory -> Stream.ofNullable(directory.replicaInfos().get(id)))
                .mapToLong(ReplicaInfo::size)
                .max()
                .orElse(0);
    }

    @Override
    public boolean isInUse(CopiedItem group) {
        return groups.isInUse(group);
    }

    @Override
    public boolean mayHaveStore() {
        try {
            ConfigEntry url = here.cluster()
                    .config(here.admin(), new ConfigResource(ConfigResource.Type.BROKER, ""))
                    .get(DynamicKeys.STORAGE_URL.name());
            return url != null && url.value() != null;
        } catch (ClusterException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return true;
            }
            throw e;
        }
    }
}
