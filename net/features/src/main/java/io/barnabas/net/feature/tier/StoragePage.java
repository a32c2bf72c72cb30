package io.barnabas.net.feature.tier;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.StorageCondition;
import io.barnabas.net.admin.report.StorageCondition.Method;
import io.barnabas.net.admin.report.StorageCondition.Requests;
import io.barnabas.net.admin.report.StorageReport;
import io.barnabas.net.admin.report.StorageReport.Totals;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.security.access.AccessControl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Shows the remote storage of the whole cluster: sizes, lag, requests and findings. It asks the nodes, never the store. */
public final class StoragePage implements Page {

    public static final String PATH = "/api/v1/storage";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final PeerAccess broker;
    private final StorageConditions conditions;
    private final AccessControl control;

    public StoragePage(PeerAccess broker, StorageConditions conditions, AccessControl control) {
        this.conditions = conditions;
        this.broker = broker;
        this.control = control;
    }

    @Override
    public Reply answer(PageRequest httpRequest) throws RefusedException, IOException, InterruptedException {
        if (!httpRequest.access(control).allowsCluster(Operation.DESCRIBE)) {
            throw new RefusedException(403, httpRequest.principal() + " may not describe the cluster");
        }
        Optional<String> topic = httpRequest.query("topic");
        DescribeLogDirsRequestData request = request(topic);
        Optional<String> url = conditions.now().map(StorageCondition::url);
        Map<Integer, CompletableFuture<ApiMessage>> asked = new TreeMap<>();
        for (NodeInfo node : broker.image().nodes().values()) {
            if (url.isPresent() && !node.fenced()) {
                asked.put(node.id(), broker.peers().ask(node, ReplicaCondition.FIRST_VERSION, request, TIMEOUT));
            }
        }
        Map<Integer, DescribeLogDirsResponseData> responses = new TreeMap<>();
        List<Integer> silent = new ArrayList<>();
        for (Map.Entry<Integer, CompletableFuture<ApiMessage>> node : asked.entrySet()) {
            try {
                responses.put(node.getKey(), (DescribeLogDirsResponseData)
                        node.getValue().get());
            } catch (ExecutionException e) {
                silent.add(node.getKey());
            }
        }
        StorageReport report = StorageReport.of(responses);
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("url", url.orElse(null));
        shown.put("silent", silent);
        shown.put("findings", topic.isPresent() ? report.findingsOfPartitions() : report.findings());
        shown.put("totals", report.totals());
        shown.put("topics", topics(report));
        shown.put("requests", requests(report));
        shown.put(
                "cachedBytes",
                report.nodes().values().stream()
                        .mapToLong(StorageCondition::cachedBytes)
                        .sum());
        shown.put(
                "backupMs",
                report.backup()
                        .map(StorageCondition.Backup::atMs)
                        .filter(ms -> ms > 0)
                        .orElse(null));
        if (topic.isPresent()) {
            shown.put("partitions", partitions(report));
        }
        return Reply.json(JSON.writeValueAsString(shown));
    }

    private DescribeLogDirsRequestData request(Optional<String> name) throws RefusedException {
        if (name.isEmpty()) {
            return new DescribeLogDirsRequestData().setTopics(null);
        }
        TopicInfo topic = broker.image()
                .topic(name.get())
                .orElseThrow(() -> new RefusedException(404, "there is no topic '" + name.get() + "'"));
        return ReplicaCondition.request(topic.partitions().stream()
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList());
    }

    private static Map<String, Totals> topics(StorageReport report) {
        return report.partitions().entrySet().stream()
                .collect(Collectors.groupingBy(
                        one -> one.getKey().topic(),
                        TreeMap::new,
                        Collectors.collectingAndThen(
                                Collectors.toList(),
                                all -> Totals.of(
                                        all.stream().map(one -> one.getValue().condition())))));
    }

    private static Map<String, Requests> requests(StorageReport report) {
        Map<String, Requests> requests = new LinkedHashMap<>();
        for (Method method : Method.values()) {
            requests.put(method.label(), report.requests(method));
        }
        return requests;
    }

    private static List<Map<String, Object>> partitions(StorageReport report) {
        List<Map<String, Object>> partitions = new ArrayList<>();
        report.partitions().forEach((id, led) -> {
            Map<String, Object> shown = new LinkedHashMap<>();
            shown.put("partition", id.partition());
            shown.put("leader", led.leader());
            shown.put("start", led.condition().knowsStart() ? led.condition().startOffset() : null);
            shown.putAll(led.condition().fields());
            partitions.add(shown);
        });
        return partitions;
    }
}
