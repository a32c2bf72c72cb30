package io.barnabas.net.feature.console;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.Traffic;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.metrics.GroupLagReader;
import io.barnabas.net.broker.security.access.AccessControl;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Records the last hour of this node, for charts: the traffic of its topics and partitions, and the lag of its groups. */
public final class ChartHistory implements Page {

    public static final String PATH = "/api/v1/history";
    public static final int STEP_S = TrafficHistory.STEP_MS / 1_000;

    /** Groups that are recorded at each moment, those with the largest lag. */
    private static final int MOST_GROUPS = 200;

    private static final int KEPT = TrafficHistory.STEPS + 1;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The entries of the histories of topics and of partitions; each takes 40 to 70 bytes. */
    private static final int MAX_TRAFFIC_ENTRIES = 100_000;

    private final BrokerView broker;
    private final TopicTraffic traffic;
    private final AccessControl control;
    private final GroupLagReader groups;
    private final Deque<Moment> moments = new ArrayDeque<>();
    private final long startedMs = clockMs();

    private TrafficHistory topics = TrafficHistory.startingAt(startedMs, MAX_TRAFFIC_ENTRIES);
    private TrafficHistory partitions = topics;

    /** @param lags the lag in records of each group that has any */
    private record Moment(long atMs, Map<String, Long> lags) {}

    /**
     * The traffic of this node up to now.
     *
     * @param topics by the id of each topic's partition 0
     * @param ageMs the time for which this node has recorded
     */
    record Recorded(TrafficHistory topics, TrafficHistory partitions, long ageMs) {}

    public ChartHistory(BrokerView broker, TopicTraffic traffic, GroupLagReader groups, AccessControl control) {
        this.broker = broker;
        this.traffic = traffic;
        this.control = control;
        this.groups = groups;
    }

    private static long clockMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private synchronized void rememberTraffic() {
        Map<UUID, Traffic> counted = traffic.partitions().take();
        long nowMs = clockMs();
        topics = topics.plus(nowMs, byTopic(counted)).compacted();
        partitions = partitions.plus(nowMs, counted).compacted();
    }

    synchronized Recorded traffic() {
        Map<UUID, Traffic> counted = traffic.partitions().peek();
        long nowMs = clockMs();
        return new Recorded(topics.plus(nowMs, byTopic(counted)), partitions.plus(nowMs, counted), nowMs - startedMs);
    }

    private static Map<UUID, Traffic> byTopic(Map<UUID, Traffic> partitions) {
        Map<UUID, Traffic> topics = new HashMap<>();
        partitions.forEach((id, counts) -> topics.merge(PartitionIds.of(id, 0), counts, Traffic::plus));
        return topics;
    }

    /** Blocks until the lags are read, so that a pass never overlaps the previous one. */
    public void remember() {
        rememberTraffic();
        traffic.forgetDeleted(broker.image());
        try {
            remember(groups.read());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void remember(GroupLagReader.Lags known) {
        Map<String, Long> lags = known.groups().stream()
                .map(group -> Map.entry(group.name(), known.lag(group)))
                .filter(lag -> lag.getValue() > 0)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MOST_GROUPS)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        moments.add(new Moment(broker.nowMs(), lags));
        if (moments.size() > KEPT) {
            moments.removeFirst();
        }
    }

    /** Returns the traffic per second, by the end of each step; with {@code group=G} the lag of that group. */
    @Override
    public synchronized Reply answer(PageRequest request) throws RefusedException, IOException {
        List<Moment> all = List.copyOf(moments);
        Optional<String> group = request.query("group")
                .or(() -> Optional.of("").filter(_ -> request.query().containsKey("group")));
        if (group.isPresent()) {
            if (!request.access(control).allowsGroup(Operation.DESCRIBE, group.get())) {
                throw new RefusedException(403, request.principal() + " may not describe group '" + group.get() + "'");
            }
            return Reply.json(JSON.writeValueAsString(Map.of(
                    "at",
                    all.stream().map(Moment::atMs).toList(),
                    "lag",
                    all.stream()
                            .map(moment -> moment.lags().getOrDefault(group.get(), 0L))
                            .toList())));
        }
        if (!request.access(control).allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, request.principal() + " may not describe the cluster");
        }
        List<Traffic> rates = traffic().topics().rates(_ -> true);
        Map<String, List<Long>> series = new LinkedHashMap<>();
        series.put("at", TrafficHistory.times(broker.nowMs(), rates.size()));
        series.put("bytesIn", rounded(rates, Traffic::bytesIn));
        series.put("bytesOut", rounded(rates, Traffic::bytesOut));
        series.put("recordsIn", rounded(rates, Traffic::recordsIn));
        return Reply.json(JSON.writeValueAsString(series));
    }

    private static List<Long> rounded(List<Traffic> rates, ToDoubleFunction<Traffic> part) {
        return rates.stream().map(rate -> Math.round(part.applyAsDouble(rate))).toList();
    }
}
