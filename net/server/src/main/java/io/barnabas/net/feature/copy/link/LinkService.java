package io.barnabas.net.feature.copy.link;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.control.LinkControl;
import io.barnabas.net.feature.copy.link.control.LinkViews;
import io.barnabas.net.feature.copy.link.control.SourceCheck;
import io.barnabas.net.feature.copy.link.failover.Failovers;
import io.barnabas.net.feature.copy.link.failover.MirrorLeaders;
import io.barnabas.net.feature.copy.link.failover.rules.DrainOrder;
import io.barnabas.net.feature.copy.link.failover.rules.FailoverOrder;
import io.barnabas.net.feature.copy.link.message.LinkException;
import io.barnabas.net.feature.copy.link.message.LinkRequest;
import io.barnabas.net.feature.copy.link.message.LinkSpec;
import io.barnabas.net.feature.copy.link.message.ReverseMessages;
import io.barnabas.net.feature.copy.link.reverse.ReverseRequests;
import io.barnabas.net.feature.copy.link.status.LinkSurvey;
import io.barnabas.net.feature.copy.link.status.rules.LinkStatus;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's service for links. In a cluster without links it has no threads and no clients. */
public final class LinkService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LinkService.class);

    private final Broker broker;
    private final AtomicBoolean hasSeenLink = new AtomicBoolean();
    private MetadataQuorum.@Nullable Subscription subscription;
    private @Nullable LinkParts parts;
    private boolean isClosed;

    public LinkService(Broker broker) {
        this.broker = broker;
    }

    /** Begins to watch for links; called when the node serves. */
    public synchronized void start() {
        if (isClosed) {
            return;
        }
        subscription = broker.quorum().subscribe(image -> {
            if (!image.links().isEmpty() && !hasSeenLink.getAndSet(true)) {
                Thread.ofVirtual().name("link-start").start(this::startParts);
            }
        });
    }

    private void startParts() {
        try {
            parts();
        } catch (LinkException e) {
            LOG.debug("cannot start the link service: {}", e.getMessage());
        }
    }

    /** Returns the parts, which the first call starts. */
    private synchronized LinkParts parts() {
        if (subscription == null) {
            throw LinkException.unavailable("node " + broker.nodeId() + (isClosed ? " stops" : " starts"));
        }
        if (parts == null) {
            parts = new LinkParts(broker);
        }
        return parts;
    }

    /**
     * Carries out a request on this node, and returns a record that can be written as JSON. It may block.
     *
     * @throws LinkException when the request is not carried out
     */
    Object answer(LinkRequest request) {
        MetadataImage image = broker.quorum().image();
        LinkControl control = new LinkControl(broker);
        String name = request.name();
        return switch (request.action()) {
            case LIST -> LinkViews.all(image);
            case DESCRIBE -> LinkViews.full(image, LinkCalls.named(image, name));
            case STATUS ->
                new LinkSurvey(broker)
                        .answer(
                                name.isEmpty() ? image.links().all() : List.of(LinkCalls.named(image, name)),
                                request.body(LinkStatus.Query.class));
            case CREATE -> control.create(name, request.body(LinkSpec.class));
            case UPDATE -> control.update(name, request.body(LinkSpec.class));
            case PAUSE -> control.setPaused(name, true);
            case RESUME -> control.setPaused(name, false);
            case FAIL_OVER -> failovers(name).failOver(name, request.body(FailoverOrder.class));
            case DRAIN -> failovers(name).drain(name, request.body(DrainOrder.class));
            case DRAIN_PROGRESS -> failovers(name).drainProgress(name, request.body(UUID.class));
            case MIRROR_LEADERS -> parts().failovers().ledPartitions(name, request.body(MirrorLeaders.Question.class));
            case REVERSE -> new ReverseRequests(broker).begin(name, request.body(ReverseMessages.Order.class));
            case REVERSE_PROGRESS -> new ReverseRequests(broker).progress(name, parts().reverser());
            case TRUNCATION_POINT ->
                new ReverseRequests(broker).point(request.body(ReverseMessages.PointQuestion.class));
            case FORGET_FORK_OFFSETS -> new ReverseRequests(broker).forgetForkOffsets(request.body(UUID.class));
            case CLEAR_GAPS -> control.clearGaps(name);
            case DELETE -> control.delete(request.body(UUID.class));
            case BEGIN_RESTORE -> LinkViews.all(LinkCalls.beginRestore(broker));
            case PROBE -> SourceCheck.probe(name, request.body(LinkSpec.class));
        };
    }

    /** Fails for an unknown link before any part is started. */
    private Failovers failovers(String link) {
        LinkCalls.named(broker.quorum().image(), link);
        return parts().failovers();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
        if (parts != null) {
            parts.close();
            parts = null;
        }
    }
}
