package io.barnabas.cli.group;

import io.barnabas.cli.shared.ClusterClient;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** The tasks and topics of a Streams group, as commands show them. */
record StreamsTasks(StreamsGroupDescription group) {

    List<Map<String, Object>> members() {
        return group.members().stream()
                .sorted(Comparator.comparing(StreamsGroupMemberDescription::clientId))
                .map(StreamsTasks::member)
                .toList();
    }

    private static Map<String, Object> member(StreamsGroupMemberDescription member) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("member", member.memberId());
        row.put("client", member.clientId());
        row.put("host", member.clientHost());
        row.put(
                "endpoint",
                member.userEndpoint().map(at -> at.host() + ":" + at.port()).orElse(null));
        row.put("active", tasks(member.assignment().activeTasks()));
        row.put("standby", tasks(member.assignment().standbyTasks()));
        return row;
    }

    /** Returns tasks by the names that Kafka Streams logs: {@code 0_1 1_3}. */
    private static @Nullable String tasks(List<TaskIds> tasks) {
        return words(tasks.stream()
                .flatMap(ids -> ids.partitions().stream().map(partition -> ids.subtopologyId() + "_" + partition)));
    }

    List<Map<String, Object>> subtopologies() {
        return group.subtopologies().stream().map(StreamsTasks::subtopology).toList();
    }

    private static Map<String, Object> subtopology(StreamsGroupSubtopologyDescription part) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("subtopology", part.subtopologyId());
        row.put("reads", words(inputs(part)));
        row.put(
                "changelogs",
                words(part.stateChangelogTopics().keySet().stream().sorted()));
        return row;
    }

    /** Returns the member whose active task reads each partition. */
    Map<TopicPartition, String> owners(ClusterClient cluster, Admin admin) {
        Map<String, List<String>> inputs = new HashMap<>();
        group.subtopologies()
                .forEach(part -> inputs.put(part.subtopologyId(), inputs(part).toList()));
        Map<TopicPartition, String> owners = new HashMap<>();
        for (StreamsGroupMemberDescription member : group.members()) {
            for (TaskIds ids : member.assignment().activeTasks()) {
                for (String topic : inputs.getOrDefault(ids.subtopologyId(), List.of())) {
                    ids.partitions()
                            .forEach(partition -> owners.put(new TopicPartition(topic, partition), member.memberId()));
                }
            }
        }
        // A subtopology has as many tasks as the widest of its topics has partitions.
        Set<String> names = owners.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Map<String, TopicDescription> topics =
                cluster.get(admin.describeTopics(names).allTopicNames());
        owners.keySet()
                .removeIf(id -> id.partition()
                        >= Objects.requireNonNull(topics.get(id.topic()))
                                .partitions()
                                .size());
        return owners;
    }

    private static Stream<String> inputs(StreamsGroupSubtopologyDescription part) {
        return Stream.concat(part.sourceTopics().stream(), part.repartitionSourceTopics().keySet().stream())
                .sorted();
    }

    private static @Nullable String words(Stream<String> words) {
        String text = words.collect(Collectors.joining(" "));
        return text.isEmpty() ? null : text;
    }
}
