package io.barnabas.net.feature.clients;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.metrics.Family;
import io.barnabas.net.broker.metrics.Metric;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Shows which clients use the cluster: as a list, and as metrics by user. */
public final class ClientsFeature implements Feature {

    private static final String PATH = "/api/v1/client-activity";

    private final Broker broker;
    private final AccessControl control;
    private final ClientRegistry registry;
    private final ClientLists lists;
    private @Nullable RunningTask sampling;

    public ClientsFeature(Broker broker, AccessControl control, ClientRegistry registry) {
        this.broker = broker;
        this.control = control;
        this.registry = registry;
        this.lists = new ClientLists(broker, registry);
    }

    @Override
    public void register(Extensions node) {
        node.admin().serve(AdminApis.NODE_CLIENTS, AdminHandler.blocking(lists::ofThisNode));
        node.admin()
                .serve(
                        AdminApis.CLIENT_LIST,
                        (context, query) ->
                                lists.ofCluster(query, context.login().principal(), context.access()));
        node.addPage(PATH, this::page);
        node.addMetrics(this::metrics);
    }

    private Reply page(PageRequest request) throws RefusedException {
        try {
            ClientMessages.Query query = ReportJson.read(request.json().toString(), ClientMessages.Query.class);
            return Reply.json(ReportJson.write(lists.ofCluster(query, request.principal(), request.access(control))
                    .join()));
        } catch (IOException _) {
            throw new RefusedException(
                    400,
                    "the body is not a valid query; expected an object with a topic, a partition, a listener or a user");
        } catch (AdminException e) {
            throw new RefusedException(e.status(), e.reason());
        }
    }

    private List<MetricSnapshot> metrics() {
        Map<String, ClientActivity.UserTotals> users = registry.users();
        return List.of(
                family(
                        Metric.USER_CONNECTIONS,
                        users,
                        totals -> totals.connections().doubleValue()),
                family(Metric.USER_BYTES_IN, users, totals -> totals.bytesIn().doubleValue()),
                family(Metric.USER_BYTES_OUT, users, totals -> totals.bytesOut().doubleValue()),
                family(Metric.USER_ERRORS, users, totals -> totals.errors().doubleValue()),
                family(
                        Metric.USER_THROTTLED,
                        users,
                        totals -> totals.throttledMs().doubleValue() / 1_000));
    }

    private static MetricSnapshot family(
            Metric metric,
            Map<String, ClientActivity.UserTotals> users,
            ToDoubleFunction<ClientActivity.UserTotals> value) {
        Family family = new Family(metric);
        users.forEach((user, totals) -> family.add(value.applyAsDouble(totals), user));
        return family.snapshot();
    }

    @Override
    public void start() {
        sampling = broker.tasks()
                .start(
                        new Task(
                                        "measuring the rates of clients",
                                        ClientRegistry.SAMPLE_EVERY,
                                        () -> registry.sample(ClusterClock.elapsedMs()))
                                .delayed(),
                        "client-rates");
    }

    @Override
    public void stop() {
        if (sampling != null) {
            var _ = sampling.stop();
        }
    }
}
