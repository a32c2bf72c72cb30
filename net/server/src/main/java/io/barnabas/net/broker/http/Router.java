package io.barnabas.net.broker.http;

import io.barnabas.net.Causes;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.common.security.access.AccessControl;
import io.barnabas.net.common.security.login.Login;
import io.barnabas.net.common.security.login.LoginAudit;
import io.barnabas.net.common.security.login.LoginFailedException;
import io.barnabas.net.common.security.login.Mechanisms;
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

    private final OtherNodes others;
    private final KnownHosts hosts;
    private final Optional<Mechanisms> logins;
    /** Recent successful logins by their header, since checking a password takes milliseconds. */
    private final Map<String, Remembered> remembered = new ConcurrentHashMap<>();

    /** @param proofs the user's SCRAM credentials at the time of the login */
    private record Remembered(String principal, Map<String, String> proofs, long atNs) {}

    /**
     * @param pages by the prefix of their paths
     * @param logins the mechanisms by which HTTP requests are authenticated; empty when none are
     * @param allowedHosts {@code http.allowed.hosts}
     */
    public Router(Broker broker, Map<String, Page> pages, Optional<Mechanisms> logins, List<String> allowedHosts) {
        this.hosts = new KnownHosts(broker, allowedHosts);
        this.others = new OtherNodes(broker);
        this.pages.putAll(pages);
        this.logins = logins;
    }

    /**
     * Returns the pages that monitors use, which every node has.
     *
     * @param unready why the node is not ready for clients; empty when it is
     */
    public static Map<String, Page> monitoringPages(
            Supplier<Optional<String>> unready, HealthCheck health, NodeMetrics metrics, AccessControl control) {
        VerdictPage verdict = new VerdictPage(health, control);
        return Map.of(
                HealthPage.PATH,
                new HealthPage(unready),
                VerdictPage.PATH,
                verdict,
                VerdictPage.STATUS_PATH,
                verdict,
                MetricsPage.PATH,
                new MetricsPage(metrics, control));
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
     * Refuses requests from pages of other sites, which must not act through a user's browser: it would send the
     * user's password along. Browsers name the site of the page in the request; other clients name none.
     */
    private static void requireOwnPage(HttpHeaders headers) throws RefusedException {
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (origin != null
                && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(headers.get(HttpHeaderNames.HOST, ""))) {
            throw new RefusedException(403, "requests from the origin " + origin + " are not allowed");
        }
    }

    @Override
    public Reply answer(PageRequest request) throws RefusedException, IOException, InterruptedException {
        if (logins.isPresent()
                && request.principal().equals(ListenerTls.ANONYMOUS)
                && !isForEverybody(request.path())) {
            throw new RefusedException(401, "log in as a user of the cluster");
        }
        Page page = pageOf(request);
        return !page.choosesNode() && others.isMeant(request) ? others.ask(request) : page.answer(request);
    }

    private Page pageOf(PageRequest request) throws RefusedException {
        for (Map.Entry<String, Page> page = pages.floorEntry(request.path());
                page != null;
                page = pages.lowerEntry(page.getKey())) {
            if (request.path().startsWith(page.getKey())) {
                return page.getValue();
            }
        }
        throw new RefusedException(404, "there is nothing at " + request.path());
    }

    /** Answers a request that another node forwards; that node has authenticated the user. */
    public PageAnswer answer(PageQuestion question) {
        try {
            try {
                PageRequest request = OtherNodes.requestOf(question);
                return OtherNodes.answer(
                        question.getMethod().isEmpty()
                                ? answer(request)
                                : pageOf(request).answerForwarded(request));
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
