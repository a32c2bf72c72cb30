package io.barnabas.net.broker.extension;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminDispatcher;
import io.barnabas.net.broker.api.topic.DescribeLogDirsHandler;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.health.FindingSource;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.metrics.MetricSource;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The places where features add to a node. They are filled while it starts, and only read afterwards.
 *
 * @param admin the handlers of admin requests
 * @param apis the handlers of Kafka requests
 * @param pages the HTTP pages, by the prefix of their paths
 * @param metrics the sources of metrics
 * @param findings the sources of health findings
 * @param logDirs the additions to DescribeLogDirs responses, by which a node reports its condition to the others
 */
public record Extensions(
        AdminDispatcher admin,
        List<Api<?, ?>> apis,
        Map<String, Page> pages,
        List<MetricSource> metrics,
        List<FindingSource> findings,
        List<DescribeLogDirsHandler.Addition> logDirs) {

    public Extensions(Broker broker) {
        this(
                new AdminDispatcher(broker),
                new ArrayList<>(),
                new HashMap<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    public void addPage(String path, Page page) {
        if (pages.putIfAbsent(path, page) != null) {
            throw new IllegalStateException("two pages have the path " + path);
        }
    }

    /** Adds metrics whose values this node has at hand. */
    public void addMetrics(Supplier<List<MetricSnapshot>> source) {
        metrics.add(() -> CompletableFuture.completedFuture(source.get()));
    }

    /** Adds findings that follow from the reports of the nodes, by their ids. */
    public void addFindings(Function<Map<Integer, NodeReport>, List<Finding>> rule) {
        findings.add(observed -> observed.thenApply(cluster -> rule.apply(cluster.reports())));
    }
}
