package io.barnabas.net.feature.events;

import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.metrics.LeaderChange;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.metadata.MetadataDisk;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.admin.message.Event.Kind;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.events.Conditions;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.events.rules.MetadataEvents;
import java.util.List;

/** Looks regularly at this node and at the metadata, and records what has changed. */
final class EventWatch {

    private static final String STARTED = "Nodes started";

    private final BrokerView broker;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final EventLog log;
    private final String self;
    private final Conditions contact;
    private final Conditions disks;
    private MetadataImage image;
    private long ledTerm = -1;

    EventWatch(BrokerView broker, MetadataQuorum quorum, PartitionHost host, EventLog log) {
        this.broker = broker;
        this.quorum = quorum;
        this.host = host;
        this.log = log;
        this.self = "node " + broker.nodeId();
        this.contact = new Conditions(log, Kind.NODE);
        this.disks = new Conditions(log, Kind.DISK);
        this.image = broker.image();
    }

    void started() {
        log.record(Event.of(Kind.NODE, STARTED, List.of(self), ""));
    }

    void stopping(String cause) {
        log.record(Event.ofShutdown(self, cause));
    }

    void lookAtCluster() {
        for (LeaderChange change : host.metrics().takeLeaderChanges()) {
            String cause = "node " + change.from()
                    + change.failure()
                            .map(failure -> " led them, and " + failure.description())
                            .orElse(" handed them over");
            // Replicas name their partition as Kafka does.
            String example = change.example().replaceFirst("-(\\d+)$", ":$1");
            log.record(Event.of(Kind.ELECTION, "Partitions elected new leaders", List.of(example), cause)
                    .withCount(change.partitions()));
        }
        String subject = "Node " + broker.nodeId();
        if (broker.isCutOff()) {
            contact.troubled(
                    subject,
                    "lost contact with the metadata quorum",
                    quorum.disk() == MetadataDisk.WORKING
                            ? "a majority of the voters is down or unreachable"
                            : "its metadata disk hangs or is very slow, or it has stopped applying metadata");
        } else {
            contact.well(subject, "is in contact with the metadata quorum again");
        }
        MetadataImage before = image;
        image = broker.image();
        QuorumStatus status = quorum.status();
        if (status.leader() == broker.nodeId()) {
            if (status.term() != ledTerm) {
                ledTerm = status.term();
                log.record(Event.of(
                        Kind.ELECTION,
                        subject + " became the leader of the metadata quorum",
                        List.of(),
                        "the quorum had no leader, or its leader resigned"));
            }
            MetadataEvents.between(before, image, this::wasShutDown).forEach(log::record);
        }
    }

    private boolean wasShutDown(int node) {
        return log.entries().all().reversed().stream()
                .filter(event -> event.kind() == Kind.NODE && event.names().contains("node " + node))
                .findFirst()
                .filter(Event::isShutdown)
                .isPresent();
    }

    /** May wait for a disk that hangs. */
    void lookAtDisks() {
        for (LogDirectoryStatus disk : host.directories()) {
            String subject = "The disk of " + disk.path() + " on " + self;
            String room = disk.lacksFiles()
                    ? "it has too few free inodes, or a quota is exhausted"
                    : Words.size(disk.usableBytes()) + " of " + Words.size(disk.totalBytes()) + " are free";
            if (disk.offline().isPresent()) {
                disks.troubled(subject, "is offline", disk.offline().get());
            } else if (disk.stage() == SpaceStage.AMPLE) {
                disks.well(subject, "has enough room again");
            } else {
                disks.troubled(subject, disk.stage().isFull() ? "is full" : "is nearly full", room);
            }
        }
    }
}
