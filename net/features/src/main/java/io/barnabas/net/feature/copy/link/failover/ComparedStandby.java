package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.RecordReader.Progress;
import io.barnabas.net.common.compare.ComparedCopy;
import io.barnabas.net.common.compare.RangeReader;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Reads this cluster for the final comparison of a drain. A node has no login for Kafka's clients, so it asks the leaders itself. */
final class ComparedStandby implements ComparedCopy {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int READ_BYTES = 1 << 20;
    private static final short CONFIGS_VERSION = 4;
    private static final short GROUPS_VERSION = 5;

    private final ReplicaAccess broker;
    private final GroupRecords stored;
    private @Nullable Set<String> groupsInUse;

    ComparedStandby(ReplicaAccess broker, GroupRecords stored) {
        this.broker = broker;
        this.stored = stored;
    }

    @Override
    public List<TopicPartition> topics(Description into, Collection<String> names) {
        List<TopicPartition> all = new ArrayList<>();
        for (String name : names) {
            int count = topic(name).partitions().size();
            into.topic(name, count);
            settings(name).forEach((key, value) -> into.setting(name, key, value.text()));
            for (int number = 0; number < count; number++) {
                TopicPartition id = new TopicPartition(name, number);
                PartitionReader.Bounds bounds = bounds(id);
                into.offsets(id, bounds.start(), bounds.end());
                all.add(id);
            }
        }
        return all;
    }

    /** Returns the settings in force of a topic, as clients see them. */
    Map<String, Value> settings(String topic) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic)
                        .setConfigurationKeys(null)));
        Map<String, Value> values = new HashMap<>();
        ask(broker.nodeId(), CONFIGS_VERSION, request, DescribeConfigsResponseData.class).results().stream()
                .flatMap(result -> result.configs().stream())
                .filter(config -> config.value() != null)
                .forEach(config -> values.put(
                        config.name(),
                        new Value(config.value(), config.configSource() == ConfigSource.TOPIC_CONFIG.id())));
        return values;
    }

    @Override
    public Set<TopicPartition> records(
            Description into, Map<TopicPartition, RecordTally> tallies, RangeReader.Listener progress) {
        Set<TopicPartition> failed = new HashSet<>();
        tallies.forEach((id, tally) -> {
            long position = read(id, tally, progress);
            into.records(id, tally);
            if (position < tally.range().to()) {
                into.unknown(
                        CopiedItem.partition(id), Description.RECORDS, "offset " + position + " is not in the log");
                failed.add(id);
            }
        });
        return failed;
    }

    /** Returns the offset up to which the range was read. */
    private long read(TopicPartition id, RecordTally tally, RangeReader.Listener progress) {
        RecordReader reader = new RecordReader(reader(id), broker.recordMemory(), READ_BYTES, 0);
        long position = tally.range().from();
        while (position < tally.range().to()) {
            LongAdder bytes = new LongAdder();
            Progress read;
            try {
                read = reader.read(position, tally.range().to(), record -> {
                    tally.add(RecordTally.Entry.of(record));
                    bytes.add(record.length());
                    return true;
                });
            } catch (IOException e) {
                throw unreadable(e);
            }
            if (read.wasDeleted() || read.next() == position) {
                break;
            }
            progress.advanced(Math.min(read.next(), tally.range().to()) - position, bytes.sum());
            position = read.next();
        }
        return position;
    }

    @Override
    public void positions(Description into, Collection<CopiedItem> groups) {
        for (CopiedItem group : groups) {
            if (group.kind() == CopiedItem.Kind.SHARE_GROUP) {
                stored.progress(group.name())
                        .forEach(one -> into.position(
                                group, new TopicPartition(one.topic(), one.partition()), one.startOffset()));
            } else {
                stored.offsets(group.name())
                        .forEach(one ->
                                into.position(group, new TopicPartition(one.topic(), one.partition()), one.offset()));
            }
        }
    }

    @Override
    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        partitions.forEach(id -> starts.put(id, bounds(id).start()));
        return starts;
    }

    @Override
    public long size(TopicPartition id) {
        int leader = broker.leaderOf(topic(id.topic()).id(), id.partition()).leader();
        return ask(
                        leader,
                        ReplicaCondition.FIRST_VERSION,
                        ReplicaCondition.request(List.of(id)),
                        DescribeLogDirsResponseData.class)
                .results()
                .stream()
                .flatMap(directory -> directory.topics().stream())
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(replica -> replica.partitionSize())
                .max()
                .orElse(0);
    }

    @Override
    public boolean isInUse(CopiedItem group) {
        if (groupsInUse == null) {
            Set<String> found = new HashSet<>();
            broker.image().nodes().values().stream()
                    .filter(node -> !node.fenced())
                    .flatMap(node -> groupsOf(node.id()).stream())
                    .filter(listed -> !listed.groupState().equals("Empty"))
                    .forEach(listed -> found.add(listed.groupId()));
            groupsInUse = found;
        }
        return groupsInUse.contains(group.name());
    }

    private List<ListGroupsResponseData.ListedGroup> groupsOf(int nodeId) {
        ListGroupsResponseData listed =
                ask(nodeId, GROUPS_VERSION, new ListGroupsRequestData(), ListGroupsResponseData.class);
        if (listed.errorCode() != 0) {
            throw AdminException.unavailable("node " + nodeId + " is loading its groups");
        }
        return listed.groups();
    }

    @Override
    public boolean mayHaveStore() {
        return StorageLayout.url(broker.image()).isPresent();
    }

    private PartitionReader.Bounds bounds(TopicPartition id) {
        try {
            return reader(id).bounds();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private PartitionReader reader(TopicPartition id) {
        return PartitionReader.atLeader(broker, topic(id.topic()), id.partition());
    }

    private TopicInfo topic(String name) {
        return broker.image()
                .topic(name)
                .orElseThrow(() -> AdminException.unavailable("topic '" + name + "' was deleted"));
    }

    private static AdminException unreadable(IOException e) {
        return AdminException.unavailable("a mirror partition cannot be read: " + Causes.message(e));
    }

    private <A extends ApiMessage> A ask(int nodeId, short version, ApiMessage request, Class<A> answer) {
        MetadataImage image = broker.image();
        NodeInfo node =
                image.node(nodeId).orElseThrow(() -> AdminException.unavailable("a mirror partition has no leader"));
        return answer.cast(
                AdminException.await(broker.peers().ask(node, version, request, TIMEOUT), TIMEOUT, "node " + nodeId));
    }
}
