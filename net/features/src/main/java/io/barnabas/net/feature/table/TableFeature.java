package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.NodeEndpoints;
import io.barnabas.net.broker.admin.AdminDispatcher;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.broker.http.CatalogRoute;
import io.barnabas.net.broker.http.PageRequest;
import io.barnabas.net.broker.http.RefusedException;
import io.barnabas.net.broker.http.Reply;
import io.barnabas.net.broker.objectstore.ClusterStorage;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import io.barnabas.tasks.RunningTask;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Registers the catalog and the requests about tables, and has the topics converted. */
public final class TableFeature implements Feature {
    private static final String PATH = "/api/v1/tables";

    private final Broker broker;
    private final AccessControl control;
    private final Tables tables;
    private final ConverterOrders orders;
    private final TableRounds rounds;
    private final TableDescriptions descriptions;
    private final TableJobs jobs;
    private @Nullable RunningTask task;

    /** The node's {@code http.listener}. */
    public record Http(HostPort address, boolean isEncrypted) {}

    private interface Request<Q, A> {
        A answer(RequestContext context, Q request) throws IOException;
    }

    public TableFeature(
            Broker broker, ClusterStorage storage, SchemaRegistry schemas, AccessControl control, Optional<Http> http) {
        this.broker = broker;
        this.control = control;
        this.tables = new Tables(broker);
        this.orders = new ConverterOrders(broker, broker.quorum(), storage, schemas);
        this.rounds = new TableRounds(broker, orders);
        this.descriptions = new TableDescriptions(broker, tables, http);
        this.jobs = new TableJobs(orders, rounds);
    }

    @Override
    public void register(Extensions node) {
        node.addPage(CatalogRoute.PATH, new CatalogPage(broker, tables, control));
        node.addPage(PATH, this::page);
        node.findings().add(new TableSurvey(broker));
        node.addMetrics(() -> TableSurvey.metrics(rounds.conditions().tables()));
        AdminDispatcher admin = node.admin();
        TableChanges changes = new TableChanges(tables, orders, descriptions);
        admin.serve(AdminApis.TABLE_CONDITIONS, (_, _) -> CompletableFuture.completedFuture(rounds.conditions()));
        admin.serve(AdminApis.TABLE_LIST, blocking((context, _) -> descriptions.list(context.access())));
        admin.serve(
                AdminApis.TABLE_DESCRIBE,
                blocking((context, table) -> descriptions.describe(context.access(), context.listener(), table)));
        admin.serve(AdminApis.TABLE_REBUILD, blocking((_, order) -> changes.rebuild(order)));
        admin.serve(AdminApis.TABLE_DELETE, blocking((_, order) -> changes.delete(order)));
        admin.serve(AdminApis.TABLE_VERIFY, blocking((context, request) -> {
            String topic = Tables.topicOf(request.table());
            if (!context.access().allowsTopic(Operation.READ, topic)) {
                throw AdminException.denied("you may not read topic '" + topic + "'");
            }
            return new TableMessages.VerifyStatus(
                    jobs.poll(request, "the table cannot be compared", () -> comparison(request.table()))
                            .map(Outcome::comparison)
                            .orElse(null));
        }));
        TableErasures erasures = new TableErasures(tables, orders, jobs);
        admin.serve(AdminApis.TABLE_ERASE, blocking((_, request) -> erasures.poll(request)));
        admin.serve(AdminApis.TABLE_ERASURE, blocking((_, id) -> erasures.progress(id)));
    }

    private TableWork comparison(String table) throws IOException {
        tables.requireStore();
        StoredBuild build = tables.find(table)
                .filter(StoredBuild::isReadable)
                .orElseThrow(() -> new IOException("there is no table '" + table + "'"));
        MetadataImage image = orders.currentImage();
        if (ConverterOrders.sourceOf(image, build.topic()).isEmpty()) {
            throw new IOException("topic '" + build.topic()
                    + (image.topic(build.topic()).isEmpty() ? "' no longer exists" : "' is not tiered"));
        }
        return orders.of(image, build.topic(), new ConverterMessages.Compare(build.number()));
    }

    /** Returns the tables of a topic's name, the serving one first, including one that is about to be made. Waits for their store. */
    public List<String> namesOf(TopicInfo topic) throws IOException {
        return tables.namesOf(topic);
    }

    private static <Q, A> AdminHandler<Q, A> blocking(Request<Q, A> handler) {
        return (context, request) -> AdminHandler.<Q, A>blocking(_ -> {
                    try {
                        return handler.answer(context, request);
                    } catch (IOException e) {
                        throw AdminException.refused(Causes.message(e));
                    }
                })
                .handle(context, request);
    }

    private Reply page(PageRequest request) throws RefusedException {
        Access access = request.access(control);
        Optional<String> table = request.query("table");
        try {
            return Reply.json(ReportJson.write(
                    table.isPresent()
                            ? descriptions.describe(access, NodeEndpoints.NO_LISTENER, table.get())
                            : descriptions.list(access)));
        } catch (AdminException e) {
            throw new RefusedException(e.status(), e.reason());
        } catch (IOException e) {
            throw new RefusedException(503, "the tables cannot be read: " + Causes.message(e));
        }
    }

    @Override
    public void start() {
        task = broker.tasks().start(rounds.task(), "tables");
    }

    @Override
    public void stop() {
        jobs.close();
        if (task != null) {
            var _ = task.interrupt().thenRun(rounds::stopConverter);
        }
    }
}
