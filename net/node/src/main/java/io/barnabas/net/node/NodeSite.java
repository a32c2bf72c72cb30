package io.barnabas.net.node;

import io.barnabas.net.broker.http.HttpEncryption;
import io.barnabas.net.broker.http.HttpListener;
import io.barnabas.net.broker.http.Router;
import io.barnabas.net.common.config.HostPort;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP side of a node: console, metrics and health. Its port is bound before all others, since monitors have to see a node
 * that waits for others, or reads its logs for long. The pages come once the node serves.
 */
final class NodeSite {

    private static final Logger LOG = LoggerFactory.getLogger(NodeSite.class);

    private final Optional<HttpListener> listener;
    private final Supplier<String> obstacle;
    private final StopSteps stopSteps;
    private final CompletableFuture<Router> pages = new CompletableFuture<>();

    private NodeSite(Optional<HttpListener> listener, Supplier<String> obstacle, StopSteps stopSteps) {
        this.listener = listener;
        this.obstacle = obstacle;
        this.stopSteps = stopSteps;
    }

    /**
     * Binds the HTTP listener; a node whose port is taken runs without it.
     *
     * @param obstacle why the node does not serve yet, or no longer does
     */
    static NodeSite bind(NodeConfig.Http http, HttpEncryption tls, Supplier<String> obstacle, StopSteps stopSteps)
            throws NodeStartException {
        try {
            HttpListener bound =
                    HttpListener.bind(http.listener().host(), http.listener().port(), tls, obstacle);
            stopSteps.add("the console", bound::close);
            LOG.info("console and metrics: {}://{}", tls.scheme(), http.listener());
            return new NodeSite(Optional.of(bound), obstacle, stopSteps);
        } catch (IOException e) {
            LOG.warn("the console and metrics are unavailable: {}; set http.listener to a free port", e.getMessage());
            return new NodeSite(Optional.empty(), obstacle, stopSteps);
        }
    }

    /** Serves the pages from now on. */
    void open(Router router) throws NodeStartException {
        pages.complete(router);
        if (listener.isPresent()) {
            listener.get().open(router);
            stopSteps.add("the pages", () -> listener.get().shut(obstacle));
        }
    }

    /**
     * Serves the schema registry at a port of its own. It is bound only now and closed early: clients whose connection is refused
     * try their next URL.
     */
    void openRegistry(HostPort address, HttpEncryption tls, Router router) throws NodeStartException {
        try {
            HttpListener bound = HttpListener.bindRegistry(address.host(), address.port(), tls, router);
            stopSteps.add("the schema registry", bound::close);
            LOG.info("schema registry: {}://{}", tls.scheme(), address);
        } catch (IOException e) {
            LOG.warn(
                    "the schema registry has no port: {}; set schema.registry.listener to a free port", e.getMessage());
        }
    }

    /** Answers a page request that another node forwards. */
    CompletableFuture<PageAnswer> show(PageQuestion page) {
        return pages.thenApplyAsync(
                router -> router.answer(page), task -> Thread.ofVirtual().start(task));
    }
}
