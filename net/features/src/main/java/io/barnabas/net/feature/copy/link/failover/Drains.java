package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.link.DrainOrder;
import io.barnabas.net.admin.message.link.DrainProgress;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs drains, and opens the source again after one that has not ended in a failover.
 *
 * <p>The marks at the source are the only state that a drain stores. The quorum's leader looks for marks without a running drain
 * when it is elected, and then at intervals, so the source is also opened after the loss of the node that has closed it. It first
 * changes the link's epoch: a failover that was proposed earlier can then no longer take effect.
 */
final class Drains implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Drains.class);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration INSPECTION = Duration.ofMinutes(1);
    private static final Duration INSPECTION_AFTER_FAILURE = Duration.ofSeconds(5);

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final Failover failover;
    private final Function<String, CompletableFuture<SyncReport>> synchronizer;
    private final Map<UUID, Slot> slots = new ConcurrentHashMap<>();
    private final RunningTask inspector;
    private volatile boolean isClosed;

    /** The work for one link. */
    private static final class Slot {
        /** Held by a drain and by an inspection. */
        final ReentrantLock lock = new ReentrantLock();

        @Nullable
        DrainSession drain;

        @Nullable
        DrainSession rehearsal;

        volatile long inspectedTerm = -1;
        volatile long nextInspectionNs;

        void inspectIn(Duration time) {
            nextInspectionNs = System.nanoTime() + time.toNanos();
        }
    }

    Drains(
            ReplicaAccess broker,
            MetadataQuorum quorum,
            TaskRunner tasks,
            Failover failover,
            Function<String, CompletableFuture<SyncReport>> synchronizer) {
        this.broker = broker;
        this.quorum = quorum;
        this.failover = failover;
        this.synchronizer = synchronizer;
        this.inspector = tasks.start(
                new Task("looking for abandoned drains of links", TICK, this::inspectAll)
                        .delayed()
                        .onlyWhile(this::leads),
                "link-drains");
    }

    /** Begins the drain of an order unless it runs already, and returns its progress. */
    DrainProgress begin(String name, DrainOrder order) {
        requireLeader();
        return poll(session(failover.link(name), order));
    }

    Optional<DrainProgress> progress(String name, UUID id) {
        return find(slot(failover.link(name)), id).map(this::poll);
    }

    private synchronized Optional<DrainSession> find(Slot slot, UUID id) {
        return Stream.of(slot.drain, slot.rehearsal)
                .filter(session -> session != null && session.order().id().equals(id))
                .findFirst();
    }

    private DrainProgress poll(DrainSession session) {
        DrainProgress progress = session.poll();
        if (progress.report() == null) {
            // The next leader goes on with a drain that this node has had to give up.
            requireLeader();
        }
        return progress;
    }

    private boolean leads() {
        return !isClosed && broker.leadsQuorum();
    }

    private void requireLeader() {
        if (!leads()) {
            throw AdminException.unavailable("node " + broker.nodeId() + " does not lead the metadata quorum");
        }
    }

    private synchronized DrainSession session(Link link, DrainOrder order) {
        Slot slot = slot(link);
        DrainSession known = order.dryRun() ? slot.rehearsal : slot.drain;
        if (known != null && known.order().id().equals(order.id())) {
            return known;
        }
        if (known != null && !known.hasEnded()) {
            throw AdminException.unavailable("another drain of link '" + link.name() + "' is in progress");
        }
        DrainSession session = new DrainSession(order, this::leads);
        if (order.dryRun()) {
            slot.rehearsal = session;
        } else {
            slot.drain = session;
        }
        // Kafka's consumer would block the carrier of a virtual thread.
        Thread.ofPlatform().daemon().name("link-drain").start(() -> run(link, slot, session));
        return session;
    }

    private Slot slot(Link link) {
        return slots.computeIfAbsent(link.id(), _ -> new Slot());
    }

    private void run(Link link, Slot slot, DrainSession session) {
        try {
            drain(link, slot, session);
        } catch (RuntimeException e) {
            session.fail(reason(e));
        }
    }

    private void drain(Link link, Slot slot, DrainSession session) {
        try (SourceTopics source = source(link)) {
            Drain drain =
                    new Drain(broker, quorum, failover, link, source, session, () -> synchronizer.apply(link.name()));
            if (link.state() == Link.State.FAILED_OVER) {
                session.succeed(drain.repeated(link));
                return;
            }
            if (session.order().dryRun()) {
                session.succeed(drain.rehearse());
                return;
            }
            slot.lock.lock();
            try {
                session.succeed(drain.run());
            } catch (RuntimeException e) {
                slot.inspectIn(INSPECTION_AFTER_FAILURE);
                String message = "the drain has failed: " + reason(e) + ". " + giveUp(link, source, drain);
                LOG.warn("link {}: {}", link.name(), message);
                session.fail(message);
            } finally {
                slot.lock.unlock();
            }
        }
    }

    private static String reason(RuntimeException failure) {
        if (!(failure instanceof AdminException || failure instanceof ClusterException)
                && !InternalErrors.reportIfUnexpected("a drain", failure)) {
            LOG.error("a drain has failed", failure);
        }
        return Causes.message(failure).replaceAll("\\.$", "");
    }

    /** Undoes a drain, and returns a sentence about the state in which it leaves both clusters. */
    private String giveUp(Link link, SourceTopics source, Drain drain) {
        if (source.closed().isEmpty() && !drain.hasProposed()) {
            return "The link has not failed over";
        }
        try {
            requireLeader();
            if (!fence(link)) {
                return "The link has failed over despite the error; 'barnabas link failover " + link.name()
                        + "' shows what may be lost";
            }
            source.open(source.closed());
            return "The link has not failed over, and the source accepts writes as before";
        } catch (RuntimeException e) {
            return "The source's topics may still be closed (" + reason(e) + "). Unless 'barnabas link status "
                    + link.name() + "' shows a failover, this cluster reopens them as soon as it can. To reopen a topic"
                    + " manually, run 'barnabas topic alter TOPIC --unset follows' at the source";
        }
    }

    /** Makes every failover that was proposed so far invalid; returns false if one has taken effect. */
    private boolean fence(Link link) {
        MetadataImage image = broker.image();
        Optional<Link> now = image.links().withId(link.id());
        if (now.isEmpty()) {
            // The topics of a link that was deleted without a failover stay read-only.
            return MirrorLeaders.topics(image, link).stream()
                    .allMatch(topic -> topic.configs().containsKey(Link.FOLLOWS));
        }
        if (!now.get().ownsTopics()) {
            return false;
        }
        new LinkCalls(quorum)
                .propose(new LinkCommand.UpdateLink(now.get().ref(), now.get().definition()));
        return true;
    }

    private void inspectAll() {
        slots.keySet().removeIf(id -> broker.image().links().withId(id).isEmpty());
        long term = quorum.status().term();
        broker.image().links().all().forEach(link -> inspectIfDue(link, term));
    }

    private void inspectIfDue(Link link, long term) {
        Slot slot = slot(link);
        boolean isMirroring = link.state() == Link.State.ACTIVE || link.state() == Link.State.PAUSED;
        if (isMirroring && (slot.inspectedTerm != term || System.nanoTime() - slot.nextInspectionNs >= 0)) {
            slot.inspectedTerm = term;
            slot.inspectIn(INSPECTION);
            // A source that hangs must not delay the others.
            Thread.ofVirtual().name("link-inspection").start(() -> inspect(link, slot));
        }
    }

    private void inspect(Link link, Slot slot) {
        List<String> topics = MirrorLeaders.topics(broker.image(), link).stream()
                .map(TopicInfo::name)
                .toList();
        if (topics.isEmpty()) {
            return;
        }
        if (!slot.lock.tryLock()) {
            slot.inspectIn(INSPECTION_AFTER_FAILURE);
            return;
        }
        try (SourceTopics source = source(link)) {
            Set<String> marked = source.marked(topics);
            if (!marked.isEmpty() && leads() && fence(link)) {
                source.open(marked);
                LOG.warn(
                        "link {} has reopened {} at its source, which an interrupted drain had left closed",
                        link.name(),
                        Words.count(marked.size(), "topic"));
            }
        } catch (RuntimeException e) {
            LOG.debug("link {} cannot look for topics that a drain has left closed", link.name(), e);
            slot.inspectIn(INSPECTION_AFTER_FAILURE);
        } finally {
            slot.lock.unlock();
        }
    }

    private SourceTopics source(Link link) {
        return new SourceTopics(link, broker.image().clusterId());
    }

    /** Running drains stop at their next step, and leave the source to the next leader. */
    @Override
    public void close() {
        isClosed = true;
        inspector.interrupt();
    }
}
