package io.barnabas.net.feature.console;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.http.ConsoleSessions;
import io.barnabas.net.broker.metrics.GroupLagReader;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.net.URL;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/** The web console with the manual, and the HTTP routes for topics, records, nodes and settings. */
public final class ConsoleFeature implements Feature {

    private final Broker broker;
    private final AccessControl control;
    private final RecordAccess records;
    private final NodeMetrics metrics;
    private final Optional<Mechanisms> logins;
    private final ConsoleSessions sessions;
    private final ChartHistory history;
    private final ScheduledExecutorService recorder = TaskRunner.newThreads("history", 1);
    private volatile @Nullable RunningTask sharing;

    /** @param logins the mechanisms by which HTTP requests are authenticated; empty when none are */
    public ConsoleFeature(
            Broker broker,
            RecordAccess records,
            NodeMetrics metrics,
            Optional<Mechanisms> logins,
            ConsoleSessions sessions) {
        this.sessions = sessions;
        this.broker = broker;
        this.control = records.control();
        this.records = records;
        this.metrics = metrics;
        this.logins = logins;
        this.history = new ChartHistory(broker, broker.traffic(), new GroupLagReader(broker, broker.groups()), control);
    }

    /** Returns the OpenAPI document of all HTTP routes, which the console serves among its files. */
    public static URL openApi() {
        return Objects.requireNonNull(ConsoleFeature.class.getResource("assets/openapi.json"));
    }

    @Override
    public void register(Extensions node) {
        node.admin()
                .serve(
                        AdminApis.GOSSIP_CONSOLE_SESSIONS,
                        (_, batch) -> CompletableFuture.completedFuture(sessions.receive(batch)));
        node.addPage("/", new AssetsPage());
        node.addPage(ManualPage.PATH, new ManualPage());
        node.addPage(KafkaPage.PATH, new KafkaPage(broker, control));
        node.addPage(ChartHistory.PATH, history);
        node.addPage(TopicsPage.PATH, new TopicsPage(broker, broker.partitions(), control, history));
        node.addPage(ListenersPage.PATH, new ListenersPage(broker, logins));
        node.addPage(
                RecordsPage.PATH,
                records.quotas()
                        .counted(new RecordsPage(
                                broker, control, records.schemas(), records.quotas(), records.largeRecords())));
        node.addPage(NodePage.PATH, new NodePage(broker, broker.quorum(), broker.partitions(), metrics, control));
        node.addPage(AclCheckPage.PATH, new AclCheckPage(control));
        node.addPage(SettingCheckPage.PATH, new SettingCheckPage(broker, control));
        node.addPage(ValuesPage.PATH, new ValuesPage());
    }

    /** Records traffic and lags, also on a node without an HTTP listener: the consoles of other nodes show them. */
    @Override
    public void start() {
        if (logins.isPresent()) {
            sharing = broker.tasks().start(sessions.task(), "sessions");
        }
        broker.tasks()
                .start(
                        new Task(
                                        "recording traffic and lags",
                                        Duration.ofSeconds(ChartHistory.STEP_S),
                                        history::remember)
                                .atFixedRate(),
                        recorder);
    }

    @Override
    public void stop() {
        recorder.shutdownNow();
        Optional.ofNullable(sharing).ifPresent(RunningTask::stop);
    }
}
