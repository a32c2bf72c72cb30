package io.barnabas.net.feature.copy.link.status;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.NodeLinkReport;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.config.LinkKeys;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.copy.link.status.rules.LinkLayout;
import io.barnabas.net.feature.copy.link.status.rules.LinkStatusRule;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks all live nodes at the same time about a link, on any node. A node that does not answer within a few seconds is left
 * out, so a survey does not fail.
 */
public final class LinkSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(LinkSurvey.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final PeerAccess broker;

    public LinkSurvey(PeerAccess broker) {
        this.broker = broker;
    }

    /** Returns the status of all links, by name. Without links no node is asked. */
    public CompletableFuture<List<LinkStatus>> all() {
        return statuses(broker.image().links().all());
    }

    /** Returns what a function makes of each link's status, and of the trend of the records that it lacks. */
    public <T> CompletableFuture<List<T>> judge(BiFunction<LinkStatus, CatchUp.Trend, Optional<T>> rule) {
        MetadataImage image = broker.image();
        long nowMs = broker.nowMs();
        List<CompletableFuture<Optional<T>>> links = image.links().all().stream()
                .map(link -> reports(link)
                        .thenApplyAsync(
                                answers -> rule.apply(
                                        LinkStatusRule.status(layout(image, link), answers, nowMs),
                                        LinkStatusRule.catchUp(answers)),
                                Thread::startVirtualThread))
                .toList();
        return CompletableFuture.allOf(links.toArray(CompletableFuture[]::new))
                .thenApply(_ ->
                        links.stream().flatMap(link -> link.join().stream()).toList());
    }

    /** Returns the status of those of some links that a query asks for. Blocks the calling thread. */
    public LinkStatus.All answer(Collection<Link> links, LinkStatus.Query query) {
        MetadataImage image = broker.image();
        String topic = query.topic();
        Collection<Link> wanted = topic == null
                ? links
                : image.topic(topic).flatMap(found -> image.links().owner(found.id())).filter(links::contains).stream()
                        .toList();
        return new LinkStatus.All(statuses(wanted).join());
    }

    private CompletableFuture<List<LinkStatus>> statuses(Collection<Link> wanted) {
        List<CompletableFuture<LinkStatus>> links =
                wanted.stream().map(this::status).toList();
        return CompletableFuture.allOf(links.toArray(CompletableFuture[]::new))
                .thenApply(_ -> links.stream().map(CompletableFuture::join).toList());
    }

    public CompletableFuture<LinkStatus> status(Link link) {
        return status(layout(broker.image(), link), broker.nowMs());
    }

    LinkLayout layout(MetadataImage image, Link link) {
        return LinkLayout.of(
                image, link, LinkKeys.LAG_MAX_MS.in(broker.nodeSettings().inForce()));
    }

    CompletableFuture<LinkStatus> status(LinkLayout layout, long nowMs) {
        return reports(layout.link())
                .thenApplyAsync(answers -> LinkStatusRule.status(layout, answers, nowMs), Thread::startVirtualThread);
    }

    /** Returns the reports of the nodes that answer, by node. */
    public CompletableFuture<Map<Integer, NodeLinkReport>> reports(Link link) {
        Map<Integer, CompletableFuture<Optional<NodeLinkReport>>> asked = new TreeMap<>();
        for (NodeInfo node : broker.image().nodes().values()) {
            if (!node.fenced()) {
                asked.put(node.id(), ask(node, link));
            }
        }
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(_ -> {
                    Map<Integer, NodeLinkReport> answers = new TreeMap<>();
                    asked.forEach((node, answer) -> answer.join().ifPresent(one -> answers.put(node, one)));
                    return answers;
                });
    }

    private CompletableFuture<Optional<NodeLinkReport>> ask(NodeInfo node, Link link) {
        return broker.peers()
                .ask(node, AdminApis.NODE_LINK_REPORT, link.id(), TIMEOUT)
                // This node's own answer has no timeout.
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(error -> {
                    LOG.debug("node {} did not report the status of link {}", node.id(), link.name(), error);
                    return Optional.empty();
                });
    }
}
