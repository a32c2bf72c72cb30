package io.barnabas.net.broker.http;

import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.health.HealthCheck;
import io.barnabas.net.broker.metrics.NodeMetrics;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.access.PendingSafeguards;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.barnabas.net.tls.ListenerTls;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Routes HTTP requests to pages, and authenticates them: as users of the cluster, or not at all when Kafka clients need not
 * log in either.
 */
public final class Router implements Front {

    /** The pages by the prefix of their paths. */
    private final NavigableMap<String, Page> pages = new TreeMap<>();

    private final OtherNodes others;
    private final KnownHosts hosts;
    private final QueryParameters parameters;
    private final Optional<HttpLogins> logins;
    private final PendingSafeguards pending;

    /**
     * @param pages by the prefix of their paths
     * @param openApi the OpenAPI document of the pages
     * @param logins empty when HTTP requests are not authenticated
     * @param allowedHosts {@code http.allowed.hosts}
     */
    public Router(
            PeerAccess broker,
            Map<String, Page> pages,
            URL openApi,
            Optional<HttpLogins> logins,
            PendingSafeguards pending,
            List<String> allowedHosts) {
        this.pending = pending;
        this.parameters = new QueryParameters(openApi);
        this.hosts = new KnownHosts(broker, allowedHosts);
        this.others = new OtherNodes(broker);
        this.pages.putAll(pages);
        this.pages.put(SessionPage.PATH, new SessionPage(logins, new Cookies(broker)));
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
    public Login admit(String path, HttpHeaders headers, InetSocketAddress remote) throws RefusedException {
        requireOwnPage(headers);
        Login login = logins.isEmpty() ? Login.known(Identity.ANONYMOUS) : logIn(logins.get(), path, headers, remote);
        if (!requiresLogin() && login.principal().equals(ListenerTls.ANONYMOUS) && !isForEverybody(path)) {
            // Monitors use host names of their own, and the metrics disclose little.
            if (!path.equals(MetricsPage.PATH)) {
                hosts.require(headers.get(HttpHeaderNames.HOST, ""));
            }
            if (logins.isPresent() && !pageAt(path).isPublic()) {
                pending.note(
                        List.of(Safeguard.HTTP_LOGINS, path),
                        remote,
                        () -> remote.getAddress().getHostAddress() + " requests " + path + " without a valid login");
            }
        }
        return login;
    }

    private boolean requiresLogin() {
        return logins.isPresent() && !pending.has(Safeguard.HTTP_LOGINS);
    }

    private Login logIn(HttpLogins known, String path, HttpHeaders headers, InetSocketAddress remote)
            throws RefusedException {
        try {
            Login login = known.loginOf(headers, remote);
            // A sign-out must outlast its own session.
            return path.startsWith(SessionPage.PATH) ? Login.known(login.identity()) : login;
        } catch (RefusedException e) {
            // A proxy's own credentials, or an old password that a browser keeps sending, must not prevent a sign-in.
            if (!requiresLogin() || isForEverybody(path) || pageAt(path).isPublic()) {
                return Login.known(Identity.ANONYMOUS);
            }
            throw e;
        }
    }

    /** Load balancers request the health pages, under the host name that they have for the service. */
    private static boolean isForEverybody(String path) {
        return path.startsWith(HealthPage.PATH) || path.equals(VerdictPage.STATUS_PATH);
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
        Page page = pageAt(request.path());
        if (page.isPublic()) {
            return page.answer(request);
        }
        if (requiresLogin() && request.principal().equals(ListenerTls.ANONYMOUS) && !isForEverybody(request.path())) {
            throw new RefusedException(401, "log in as a user of the cluster");
        }
        // A forwarded request has no query in its URI. It was checked by its first node, which may be of a later
        // release.
        if (request.uri().contains("?")) {
            parameters.check(request);
        }
        return !page.choosesNode() && others.isMeant(request) ? others.ask(request) : page.answer(request);
    }

    private Page pageAt(String path) throws RefusedException {
        for (Map.Entry<String, Page> page = pages.floorEntry(path);
                page != null;
                page = pages.lowerEntry(page.getKey())) {
            if (path.startsWith(page.getKey())) {
                return page.getValue();
            }
        }
        throw new RefusedException(404, "there is nothing at " + path);
    }

    /** Answers a request that another node forwards; that node has authenticated the user. */
    public PageAnswer answer(PageQuestion question) {
        try {
            try {
                PageRequest request = OtherNodes.requestOf(question);
                return OtherNodes.answer(
                        question.getMethod().isEmpty()
                                ? answer(request)
                                : pageAt(request.path()).answerForwarded(request));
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
