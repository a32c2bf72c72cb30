package io.barnabas.cli.topic;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.DeletedTopicMessages.Deleted;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The deleted topics that a cluster keeps, as commands find and show them. */
record DeletedTopics(List<Deleted> all) {

    static DeletedTopics of(AdminApiClient client) {
        return new DeletedTopics(
                client.ask(AdminApis.DELETED_TOPICS, Nothing.INSTANCE).topics());
    }

    List<Deleted> named(String name) {
        return all.stream().filter(topic -> topic.name().equals(name)).toList();
    }

    /** Returns the id as {@code topic list} and Kafka's tools show it. */
    static String id(Deleted topic) {
        return TopicIds.toKafka(topic.id()).toString();
    }

    static String time(long ms) {
        return Instant.ofEpochMilli(ms).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    List<Map<String, Object>> rows(boolean isJson) {
        return all.stream()
                .map(topic -> {
                    Map<String, Object> row = new LinkedHashMap<>();
                    row.put("name", topic.name());
                    row.put("partitions", topic.partitions());
                    row.put("size", isJson ? topic.bytes() : Sizes.inWords(topic.bytes()));
                    row.put("deleted", time(topic.deletedMs()));
                    row.put("keptUntil", time(topic.keptUntilMs()));
                    row.put("id", id(topic));
                    row.put("obstacle", topic.obstacle());
                    return row;
                })
                .toList();
    }
}
