package io.barnabas.net.node;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ElectedLeader;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the partitions that this node leads to the metadata quorum, until the metadata image shows the election or a later
 * one. Elections that happen while a report is on its way travel together in the next one. All state belongs to the control
 * thread.
 */
final class LeaderReports {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderReports.class);

    /** About 300 KB in one entry of the metadata log. */
    static final int MAX_REPORTED_AT_ONCE = 10_000;

    private static final Duration SWEEP_EVERY = Duration.ofSeconds(30);
    private static final long RETRY_MS = 200;

    /**
     * The shortest time between two reports. Each makes a new image on every node, so elections of many partitions travel
     * together.
     */
    private static final long REPORT_EVERY_MS = 20;

    /** After a report of this many elections, more are likely to follow, and the next report waits longer for them. */
    private static final int MANY = 200;

    private static final long MANY_EVERY_MS = 250;

    private final int nodeId;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final ScheduledExecutorService control;
    /** Elected replicas that the control thread has not seen yet; added by other threads. */
    private final Queue<PartitionReplica> elected = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean takeScheduled = new AtomicBoolean();
    /** The epochs of the elections to report, by partition. */
    private final Map<UUID, Integer> pending = new LinkedHashMap<>();

    private boolean inFlight;
    private long nextReportNs = System.nanoTime();
    private boolean sendScheduled;
    private boolean stopped;

    LeaderReports(int nodeId, MetadataQuorum quorum, PartitionHost host, ScheduledExecutorService control) {
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.host = host;
        this.control = control;
    }

    /** Starts to report elections. The returned task finds earlier and missed ones; it may run on any thread. */
    Task start() {
        host.onElected(this::note);
        return new Task("looking for elections to report", SWEEP_EVERY, this::sweep);
    }

    /** Stops reporting. */
    void stop() {
        control.execute(() -> stopped = true);
    }

    private void sweep() {
        MetadataImage image = quorum.image();
        for (PartitionReplica replica : host.replicas()) {
            Leadership leadership = replica.leadership();
            if (leadership.local() && !shows(image, replica.partitionId(), leadership.epoch())) {
                note(replica);
            }
        }
    }

    private static boolean shows(MetadataImage image, UUID partitionId, int epoch) {
        return image.partitionOf(partitionId)
                .filter(partition -> partition.leaderEpoch() >= epoch)
                .isPresent();
    }

    private void note(PartitionReplica replica) {
        elected.add(replica);
        if (takeScheduled.compareAndSet(false, true)) {
            control.execute(this::send);
        }
    }

    private void takeElected() {
        takeScheduled.set(false);
        for (PartitionReplica replica = elected.poll(); replica != null; replica = elected.poll()) {
            Leadership leadership = replica.leadership();
            if (leadership.local()) {
                pending.put(replica.partitionId(), leadership.epoch());
            }
        }
    }

    /** Sends a report when it is time to. Until then, further elections do not wake the control thread. */
    private void send() {
        if (stopped || inFlight) {
            return;
        }
        long waitNs = nextReportNs - System.nanoTime();
        if (waitNs > 0) {
            sendAfter(Math.ceilDiv(waitNs, TimeUnit.MILLISECONDS.toNanos(1)));
            return;
        }
        takeElected();
        Map<UUID, Integer> sent = new LinkedHashMap<>();
        List<ElectedLeader> leaders = collect(quorum.image(), sent);
        if (leaders.isEmpty()) {
            if (!pending.isEmpty()) {
                retryLater();
            }
            return;
        }
        inFlight = true;
        boolean moreWillCome = leaders.size() >= MANY && leaders.size() < MAX_REPORTED_AT_ONCE;
        nextReportNs =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(moreWillCome ? MANY_EVERY_MS : REPORT_EVERY_MS);
        Callbacks.whenCompleteAsync(
                quorum.propose(new MetadataCommand.LeadersElected(leaders)),
                (result, error) -> answered(sent, result, error),
                control);
    }

    private List<ElectedLeader> collect(MetadataImage image, Map<UUID, Integer> sent) {
        List<ElectedLeader> leaders = new ArrayList<>();
        Iterator<Map.Entry<UUID, Integer>> elections = pending.entrySet().iterator();
        while (elections.hasNext() && leaders.size() < MAX_REPORTED_AT_ONCE) {
            Map.Entry<UUID, Integer> election = elections.next();
            UUID partitionId = election.getKey();
            int epoch = election.getValue();
            if (host.replica(partitionId).isEmpty() || shows(image, partitionId, epoch)) {
                elections.remove();
                continue;
            }
            // Without the topic, the image does not show it yet, or never will again; then the replica is removed.
            image.topicOf(partitionId).ifPresent(topic -> {
                leaders.add(new ElectedLeader(topic.id(), PartitionIds.partition(partitionId), nodeId, epoch));
                sent.put(partitionId, epoch);
            });
        }
        return leaders;
    }

    private void answered(Map<UUID, Integer> sent, CommandResult result, Throwable error) {
        inFlight = false;
        if (error != null) {
            LOG.debug("a report of {} leader elections got no response; retrying", sent.size(), error);
            retryLater();
            return;
        }
        if (result instanceof CommandResult.Refused refused) {
            LOG.warn("the metadata quorum rejected a report of leader elections: {}", refused.message());
        }
        // A report that the image does not show is left to the sweep, as repeating it at once would not help.
        sent.forEach(pending::remove);
        send();
    }

    private void retryLater() {
        sendAfter(RETRY_MS);
    }

    private void sendAfter(long waitMs) {
        if (sendScheduled || stopped) {
            return;
        }
        sendScheduled = true;
        control.schedule(
                () -> {
                    sendScheduled = false;
                    send();
                },
                waitMs,
                TimeUnit.MILLISECONDS);
    }
}
