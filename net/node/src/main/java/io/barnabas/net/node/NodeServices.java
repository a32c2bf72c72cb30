package io.barnabas.net.node;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.MetadataBacklogs;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.api.config.NodeChecks;
import io.barnabas.net.broker.api.record.AppendPolicy;
import io.barnabas.net.broker.api.topic.SetAsideRequests;
import io.barnabas.net.broker.clients.ClientRegistry;
import io.barnabas.net.broker.connection.ApiTable;
import io.barnabas.net.broker.connection.RequestLatencies;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.extension.KafkaApis;
import io.barnabas.net.broker.health.CertificateSurvey;
import io.barnabas.net.broker.health.FindingSource;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.health.ListenerSurvey;
import io.barnabas.net.broker.health.MetadataSurvey;
import io.barnabas.net.broker.health.TaskSurvey;
import io.barnabas.net.broker.http.ConsoleSessions;
import io.barnabas.net.broker.http.HttpLogins;
import io.barnabas.net.broker.http.Page;
import io.barnabas.net.broker.http.Router;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.HttpSignIn;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.audit.AuditFeature;
import io.barnabas.net.feature.backup.BackupFeature;
import io.barnabas.net.feature.balance.BalanceFeature;
import io.barnabas.net.feature.balance.ReplicaBacklogs;
import io.barnabas.net.feature.clients.ClientsFeature;
import io.barnabas.net.feature.clients.SafeguardSurvey;
import io.barnabas.net.feature.console.ConsoleFeature;
import io.barnabas.net.feature.console.RecordAccess;
import io.barnabas.net.feature.copy.CopyAppendPolicy;
import io.barnabas.net.feature.copy.link.LinkFeature;
import io.barnabas.net.feature.delay.DelayFeature;
import io.barnabas.net.feature.delay.validation.ScheduleValidator;
import io.barnabas.net.feature.events.EventsFeature;
import io.barnabas.net.feature.find.FindFeature;
import io.barnabas.net.feature.loss.LossFeature;
import io.barnabas.net.feature.production.ProductionFeature;
import io.barnabas.net.feature.schema.SchemaFeature;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.feature.schema.SchemaValidation;
import io.barnabas.net.feature.share.ShareFeature;
import io.barnabas.net.feature.space.SpaceFeature;
import io.barnabas.net.feature.table.TableFeature;
import io.barnabas.net.feature.telemetry.TelemetryFeature;
import io.barnabas.net.feature.tier.TierFeature;
import io.barnabas.net.feature.undelete.UndeleteFeature;
import io.barnabas.net.feature.verify.VerifyFeature;
import io.barnabas.net.tls.Certificates;
import io.barnabas.tasks.TaskProblem;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Creates the optional features of a node, and joins them with the broker into its Kafka APIs and its HTTP pages. */
public final class NodeServices {

    private final Broker broker;
    private final Options options;
    private final Extensions extensions;
    private final HealthCheck health;
    private final NodeMetrics metrics;
    private final KafkaApis.Hooks hooks;
    private final List<Feature> features;
    private final ConsoleSessions sessions;
    private final EventsFeature events;
    private final ClientRegistry clients = new ClientRegistry();

    /**
     * The parts of the node that some features need, beside the broker.
     *
     * @param logins the mechanisms by which HTTP requests are authenticated; empty when none are
     * @param directory the metadata directory, which also has the history of events and the indexes of delayed delivery
     */
    public record Options(
            AccessControl access,
            ClientQuotas quotas,
            Optional<Mechanisms> logins,
            HttpSignIn signIn,
            NodeChecks.TlsCheck tls,
            ClusterStorage storage,
            Path directory,
            Monitoring monitoring) {}

    /**
     * The inputs of the metrics and of the production check.
     *
     * @param connections the number of connected clients, by listener
     * @param byPartition whether each partition has series of its own
     * @param metadataBacklogs the nodes that are fetching metadata from this one, by their ids
     */
    public record Monitoring(
            Map<String, IntSupplier> connections,
            Certificates certificates,
            RequestLatencies latencies,
            boolean byPartition,
            ProductionFeature.Site site,
            Optional<TableFeature.Http> http,
            Supplier<Map<Integer, CatchUp.Trend>> metadataBacklogs,
            SafeguardSurvey.Settings safeguards) {}

    public NodeServices(Broker broker, Options options) {
        this.broker = broker;
        this.options = options;
        this.extensions = new Extensions(broker);
        this.health = new HealthCheck(broker, extensions.findings());
        Monitoring monitoring = options.monitoring();
        // A scrape has a short timeout, and must not wait behind the check of another caller.
        HealthCheck forMetrics = new HealthCheck(broker, extensions.findings());
        this.metrics = new NodeMetrics(
                broker,
                forMetrics,
                extensions.metrics(),
                monitoring.latencies(),
                monitoring.connections(),
                monitoring.certificates(),
                monitoring.byPartition());
        extensions.admin().serve(AdminApis.HEALTH, (context, _) -> health.verdict(context.access()));
        extensions
                .admin()
                .serve(
                        AdminApis.TASK_PROBLEMS,
                        (_, _) -> CompletableFuture.completedFuture(new TaskProblem.All(
                                broker.tasks().problems(), broker.tasks().internalErrors())));
        extensions
                .admin()
                .serve(
                        AdminApis.HEAP_FOR_ENTRIES,
                        (_, _) -> CompletableFuture.completedFuture(
                                broker.budget().heapBytes()));
        extensions.findings().add(new TaskSurvey(broker));
        extensions
                .admin()
                .serve(
                        AdminApis.METADATA_BACKLOGS,
                        (_, _) -> CompletableFuture.completedFuture(new MetadataBacklogs(
                                monitoring.metadataBacklogs().get())));
        extensions.findings().add(new MetadataSurvey(broker));
        extensions.findings().add(new ListenerSurvey(broker));
        CertificateSurvey certificates = new CertificateSurvey(broker, monitoring.certificates());
        extensions.admin().serve(AdminApis.NODE_CERTIFICATES, AdminHandler.blocking(_ -> certificates.ofThisNode()));
        extensions.admin().serve(AdminApis.CLUSTER_CERTIFICATES, (_, _) -> certificates.ofCluster());
        extensions.findings().add(certificates);
        new SetAsideRequests(broker).register(extensions.admin());

        AccessControl access = options.access();
        SchemaRegistry schemas = new SchemaRegistry(broker, broker.quorum(), broker.budget());
        RecordAccess records = new RecordAccess(access, schemas, options.quotas());
        BalanceFeature balance = new BalanceFeature(broker);
        BackupFeature backup = new BackupFeature(broker, options.storage(), options.directory());
        TableFeature tables = new TableFeature(broker, options.storage(), schemas, access, monitoring.http());
        SpaceFeature spaces = new SpaceFeature(broker, access);
        UndeleteFeature undelete = new UndeleteFeature(broker);
        this.sessions = new ConsoleSessions(broker);
        this.events = new EventsFeature(broker, access, options.directory().resolve("events.jsonl"));
        this.features = List.of(
                events,
                new AuditFeature(broker, options.directory().resolve("audit-unsent.json")),
                new ReplicaBacklogs(broker),
                new ProductionFeature(broker, access, health, monitoring.certificates(), monitoring.site()),
                balance,
                new VerifyFeature(broker),
                new LinkFeature(broker, schemas::inspect),
                new DelayFeature(broker, access, options.directory().resolve("schedules")),
                new ShareFeature(broker, records),
                backup,
                new TierFeature(broker, options.storage(), access, monitoring.byPartition()),
                tables,
                new LossFeature(broker, access, tables::namesOf),
                new SchemaFeature(broker, schemas, access),
                new FindFeature(broker, schemas, access, options.quotas()),
                new TelemetryFeature(broker, access),
                new ClientsFeature(broker, access, clients),
                new SafeguardSurvey(broker, monitoring.safeguards(), access.pending(), clients),
                spaces,
                undelete,
                new ConsoleFeature(broker, records, metrics, options.logins(), sessions));
        features.forEach(feature -> feature.register(extensions));
        this.hooks = new KafkaApis.Hooks(
                undelete.before(spaces.before(appendPolicy(schemas))),
                backup::beforeDeleting,
                new NodeChecks(balance.decommissioner(), options.tls()));
    }

    /** Copies take batches as they are. Other topics check them against their schedule's rules and their schemas. */
    private AppendPolicy appendPolicy(SchemaRegistry schemas) {
        SchemaValidation validation =
                new SchemaValidation(schemas, () -> broker.image().clusterId());
        return new CopyAppendPolicy(
                broker.quorum(),
                (_, topic, _, _) -> new AppendPolicy.Append(ScheduleValidator.validator(broker, validation, topic)));
    }

    void addFindings(FindingSource source) {
        extensions.findings().add(source);
    }

    Options options() {
        return options;
    }

    EventsFeature events() {
        return events;
    }

    List<Feature> features() {
        return features;
    }

    /** @param logins threads that check passwords */
    public ApiTable apis(Executor logins) {
        return new ApiTable(
                KafkaApis.all(broker, extensions, hooks, logins),
                options.monitoring().latencies(),
                clients,
                broker.events());
    }

    /**
     * Returns the HTTP pages.
     *
     * @param unready why the node is not ready for clients; empty when it is
     * @param allowedHosts {@code http.allowed.hosts}
     */
    public Router pages(Supplier<Optional<String>> unready, List<String> allowedHosts) {
        Map<String, Page> pages = new HashMap<>(extensions.pages());
        pages.putAll(Router.monitoringPages(unready, health, metrics, options.access()));
        return new Router(
                broker,
                pages,
                ConsoleFeature.openApi(),
                options.logins().map(passwords -> new HttpLogins(broker, passwords, options.signIn(), sessions)),
                options.access().pending(),
                allowedHosts);
    }
}
