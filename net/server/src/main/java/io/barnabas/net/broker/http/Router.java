package io.barnabas.net.broker.http;

import io.barnabas.net.Causes;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.LoginAudit;
import io.barnabas.net.broker.security.login.LoginFailedException;
import io.barnabas.net.broker.security.login.Mechanisms;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.balance.BalancePage;
import io.barnabas.net.feature.console.AclCheckPage;
import io.barnabas.net.feature.console.AssetsPage;
import io.barnabas.net.feature.console.History;
import io.barnabas.net.feature.console.KafkaPage;
import io.barnabas.net.feature.console.ListenersPage;
import io.barnabas.net.feature.console.ManualPage;
import io.barnabas.net.feature.console.NodePage;
import io.barnabas.net.feature.console.RecordsPage;
import io.barnabas.net.feature.console.SettingCheckPage;
import io.barnabas.net.feature.console.TopicsPage;
import io.barnabas.net.feature.console.ValuesPage;
import io.barnabas.net.feature.copy.link.LinksPage;
import io.barnabas.net.feature.delay.DelayedPage;
import io.barnabas.net.feature.find.FindPage;
import io.barnabas.net.feature.schema.RegistryPage;
import io.barnabas.net.feature.schema.SchemaChangesPage;
import io.barnabas.net.feature.schema.SchemaRegistry;
import io.barnabas.net.feature.share.page.DeadLettersPage;
import io.barnabas.net.feature.share.page.QueuePage;
import io.barnabas.net.feature.telemetry.ClientsPage;
import io.barnabas.net.feature.tier.StoragePage;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.barnabas.net.tls.ListenerTls;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Routes HTTP requests to pages, and authenticates them: as users of the cluster, or not at all when Kafka clients need not
 * log in either.
 */
public final class Router implements Front {

    private static final String BASIC = "Basic ";
    private static final long REMEMBERED_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int MOST_REMEMBERED = 1_000;

    /** The pages by the prefix of their paths. */
    private final NavigableMap<String, Page> pages = new TreeMap<>();

    private final History history;
    private final RegistryPage registry;
    private final OtherNodes others;
    private final KnownHosts hosts;
    private final Optional<Mechanisms> logins;
    /** Recent successful logins by their header, since checking a password takes milliseconds. */
    private final Map<String, Remembered> remembered = new ConcurrentHashMap<>();

    /** @param proofs the user's SCRAM credentials at the time of the login */
    private record Remembered(String principal, Map<String, String> proofs, long atNs) {}

    /**
     * Creates the pages of a node.
     *
     * @param unready why the node is not ready for clients; empty when it is
     * @param logins the mechanisms by which HTTP requests are authenticated; empty when none are
     * @param allowedHosts {@code http.allowed.hosts}
     */
    public static Router of(
            Broker broker,
            Supplier<Optional<String>> unready,
            NodeMetrics metrics,
            AccessControl control,
            ClientQuotas clientQuotas,
            SchemaRegistry schemas,
            Optional<Mechanisms> logins,
            List<String> allowedHosts) {
        UserQuotas quotas = new UserQuotas(clientQuotas);
        Semaphore largeRecords = new Semaphore(1, true);
        History history = new History(broker, control);
        RegistryPage registry = new RegistryPage(broker, schemas, control);
        VerdictPage verdict = new VerdictPage(broker, control);
        return new Router(
                history,
                registry,
                Map.ofEntries(
                        Map.entry("/", new AssetsPage()),
                        Map.entry(ManualPage.PATH, new ManualPage()),
                        Map.entry(HealthPage.PATH, new HealthPage(unready)),
                        Map.entry(VerdictPage.PATH, verdict),
                        Map.entry(VerdictPage.STATUS_PATH, verdict),
                        Map.entry(MetricsPage.PATH, new MetricsPage(metrics, control)),
                        Map.entry(KafkaPage.PATH, new KafkaPage(broker, control)),
                        Map.entry(History.PATH, history),
                        Map.entry(TopicsPage.PATH, new TopicsPage(broker, control, history)),
                        Map.entry(RegistryPage.PATH, registry),
                        Map.entry(ClientsPage.PATH, new ClientsPage(broker.reports(), control)),
                        Map.entry(ListenersPage.PATH, new ListenersPage(broker, logins)),
                        Map.entry(
                                RecordsPage.PATH,
                                quotas.counted(new RecordsPage(broker, control, schemas, quotas, largeRecords))),
                        Map.entry(FindPage.PATH, new FindPage(broker, control, schemas)),
                        Map.entry(SchemaChangesPage.PATH, new SchemaChangesPage(schemas, control)),
                        Map.entry(StoragePage.PATH, new StoragePage(broker, control)),
                        Map.entry(BalancePage.PATH, new BalancePage(broker)),
                        Map.entry(LinksPage.PATH, new LinksPage(broker)),
                        Map.entry(NodePage.PATH, new NodePage(broker, metrics, control)),
                        Map.entry(AclCheckPage.PATH, new AclCheckPage(control)),
                        Map.entry(SettingCheckPage.PATH, new SettingCheckPage(broker, control)),
                        Map.entry(ValuesPage.PATH, new ValuesPage()),
                        Map.entry(DelayedPage.PATH, new DelayedPage(broker, control)),
                        Map.entry(QueuePage.PATH, new QueuePage(broker)),
                        Map.entry(
                                DeadLettersPage.PATH,
                                quotas.counted(new DeadLettersPage(broker, control, schemas, quotas, largeRecords)))),
                new OtherNodes(broker),
                new KnownHosts(broker, allowedHosts),
                logins);
    }

    private Router(
            History history,
            RegistryPage registry,
            Map<String, Page> pages,
            OtherNodes others,
            KnownHosts hosts,
            Optional<Mechanisms> logins) {
        this.hosts = hosts;
        this.history = history;
        this.registry = registry;
        this.others = others;
        this.pages.putAll(pages);
        this.logins = logins;
    }

    /** Records traffic and lags from now on, until the executor is shut down. */
    public void recordHistory(ScheduledExecutorService executor) {
        executor.scheduleAtFixedRate(history::remember, 0, History.STEP_S, TimeUnit.SECONDS);
    }

    @Override
    public String admit(String path, HttpHeaders headers, InetSocketAddress remote) throws RefusedException {
        requireOwnPage(headers);
        if (logins.isEmpty()) {
            // Monitors use host names of their own, and the metrics disclose little.
            if (!isForEverybody(path) && !path.equals(MetricsPage.PATH)) {
                hosts.require(headers.get(HttpHeaderNames.HOST, ""));
            }
            return ListenerTls.ANONYMOUS;
        }
        String given = headers.get(HttpHeaderNames.AUTHORIZATION, "");
        Remembered known = remembered.get(given);
        if (known != null
                && System.nanoTime() - known.atNs() < REMEMBERED_NS
                && known.proofs().equals(proofs(known.principal()))) {
            return known.principal();
        }
        if (!given.startsWith(BASIC)) {
            return ListenerTls.ANONYMOUS;
        }
        String principal = logIn(given.substring(BASIC.length()), remote);
        if (remembered.size() >= MOST_REMEMBERED) {
            remembered.clear();
        }
        remembered.put(given, new Remembered(principal, proofs(principal), System.nanoTime()));
        return principal;
    }

    /** Load balancers request the health pages, under the host name that they have for the service. */
    private static boolean isForEverybody(String path) {
        return path.startsWith(HealthPage.PATH) || path.equals(VerdictPage.STATUS_PATH);
    }

    private Map<String, String> proofs(String principal) {
        return logins.orElseThrow().proofs(principal.substring(principal.indexOf(':') + 1));
    }

    private String logIn(String encoded, InetSocketAddress remote) throws RefusedException {
        String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        int colon = pair.indexOf(':');
        Login login = Login.by(logins.orElseThrow());
        try {
            login.choose(Mechanisms.PLAIN, false);
            login.goOn(("\0" + pair.substring(0, Math.max(0, colon)) + "\0" + pair.substring(colon + 1))
                    .getBytes(StandardCharsets.UTF_8));
            return login.principal();
        } catch (LoginFailedException e) {
            LoginAudit.refused(login, remote, e);
            throw new RefusedException(401, "the user is not known, or the password is wrong");
        }
    }

    /**
     * Refuses requests from pages of other sites, which must not act through a visitor's browser: it would send the
     * visitor's password along. Browsers name the site of the page in the request; other clients name none.
     */
    private static void requireOwnPage(HttpHeaders headers) throws RefusedException {
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (origin != null
                && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(headers.get(HttpHeaderNames.HOST, ""))) {
            throw new RefusedException(403, "requests from the origin " + origin + " are not allowed");
        }
    }

    @Override
    public Reply answer(PageRequest visit) throws RefusedException, IOException, InterruptedException {
        if (logins.isPresent() && visit.principal().equals(ListenerTls.ANONYMOUS) && !isForEverybody(visit.path())) {
            throw new RefusedException(401, "log in as a user of the cluster");
        }
        if (!visit.path().startsWith(KafkaPage.PATH) && others.isMeant(visit)) {
            return others.ask(visit);
        }
        for (Map.Entry<String, Page> page = pages.floorEntry(visit.path());
                page != null;
                page = pages.lowerEntry(page.getKey())) {
            if (visit.path().startsWith(page.getKey())) {
                return page.getValue().answer(visit);
            }
        }
        throw new RefusedException(404, "there is nothing at " + visit.path());
    }

    /** Answers a request that another node forwards; that node has authenticated the user. */
    public PageAnswer answer(PageQuestion question) {
        try {
            try {
                return OtherNodes.answer(
                        question.getMethod().isEmpty()
                                ? answer(OtherNodes.visit(question))
                                : registry.answerForwarded(OtherNodes.visit(question)));
            } catch (RefusedException e) {
                return OtherNodes.answer(Reply.text(e.status(), Causes.message(e)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the node is stopping", e);
        }
    }
}
