package io.barnabas.cli.delayed;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.ScheduleMessages;
import io.barnabas.net.admin.message.ScheduleMessages.Entry;
import io.barnabas.net.admin.message.ScheduleMessages.Page;
import io.barnabas.net.admin.message.ScheduleMessages.Query;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.common.record.BytesText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/** Asks the leader of a topic's schedule topic for the waiting records. */
final class ScheduleClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final ClusterClient cluster;
    private final Admin admin;
    private final String scheduleTopic;

    ScheduleClient(ClusterClient cluster, Admin admin, String topic) {
        this.cluster = cluster;
        this.admin = admin;
        this.scheduleTopic = new Schedules(cluster, admin).require(topic);
    }

    String scheduleTopic() {
        return scheduleTopic;
    }

    /** Returns the key as it was typed, or the binary key that {@code log dump} prints so if only that one has records. */
    String resolve(String typed) {
        return KeyFormat.AUTO
                .dumpedBytes(typed)
                .map(BytesText::ofKey)
                .filter(binary -> list(typed, 1).records().isEmpty()
                        && !list(binary, 1).records().isEmpty())
                .orElse(typed);
    }

    /** Returns the first {@code max} waiting records of a key, or with null of all keys. */
    Page list(@Nullable String key, int max) {
        Page first = ask(new Query(key, null, max));
        List<Entry> records = new ArrayList<>(first.records());
        boolean hasMore = !records.isEmpty();
        while (hasMore && records.size() < Math.min(max, first.matching())) {
            hasMore = records.addAll(ask(new Query(key, records.getLast().position(), max - records.size()))
                    .records());
        }
        return new Page(first.waiting(), first.refused(), first.matching(), records, first.isIncomplete());
    }

    /** Tries again while the leader changes, or loads its index. */
    private Page ask(Query query) {
        return new AdminApiClient(cluster, admin, TIMEOUT)
                .ask(
                        _ -> leader(),
                        AdminApis.WAITING_RECORDS,
                        new ScheduleMessages.Request(scheduleTopic, query),
                        TIMEOUT);
    }

    private Node leader() throws IOException {
        Node leader =
                cluster.topic(admin, scheduleTopic).partitions().getFirst().leader();
        if (leader == null || leader.isEmpty()) {
            throw new IOException("topic '" + scheduleTopic + "' has no leader");
        }
        return leader;
    }
}
