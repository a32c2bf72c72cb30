package io.barnabas.net.feature.events;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.events.EventAccess;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.events.rules.EventMerger;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps this node's events in its file, and answers queries for them. */
final class EventStore {

    private static final Logger LOG = LoggerFactory.getLogger(EventStore.class);

    private final BrokerView broker;
    private final EventLog log;
    private final EventFile file;
    private volatile boolean isLoaded;
    private volatile @Nullable String fileProblem;

    EventStore(BrokerView broker, EventLog log, Path file) {
        this.broker = broker;
        this.log = log;
        this.file = new EventFile(file, log.entries());
    }

    /** The history must not stop a node or fill its log, so a failure is logged once, and shown with the events. */
    synchronized void save() {
        try {
            if (!isLoaded) {
                file.load();
                isLoaded = true;
            }
            file.save();
            fileProblem = null;
        } catch (IOException e) {
            if (fileProblem == null) {
                LOG.warn("cannot store the history of events; retrying: {}", e.toString());
            }
            fileProblem = Causes.message(e);
        }
    }

    Event.History history(Event.Query query, Access access) {
        log.publish();
        boolean seesSettings = access.quietly().allowsCluster(Operation.DESCRIBE_CONFIGS);
        List<Event> matching = EventMerger.of(log.entries().all()).stream()
                .filter(event -> event.lastMs() >= query.sinceMs())
                .filter(event -> query.kinds().isEmpty() || query.kinds().contains(event.kind()))
                .toList();
        List<Event> found = matching.stream()
                .filter(event -> EventAccess.shows(event, access.quietly()))
                .toList();
        List<String> warnings = new ArrayList<>();
        String node = "Node " + broker.nodeId();
        boolean isCutOff = broker.isCutOff();
        if (isCutOff) {
            warnings.add(node + " is cut off from the metadata quorum, so it may lack recent events of other nodes");
        }
        String problem = fileProblem;
        if (problem != null) {
            warnings.add(node + " cannot read or write its file of events: " + problem);
        } else if (!isLoaded) {
            warnings.add(node + " has not read its stored events yet");
        }
        log.overflowingSince(query.sinceMs()).stream()
                .filter(kind -> query.kinds().isEmpty() || query.kinds().contains(kind))
                .forEach(kind -> warnings.add("So many events of the kind " + kind
                        + " were recorded that earlier ones of this period may have been dropped"));
        if (!seesSettings) {
            warnings.add("Changes of settings are hidden, because this user may not describe the cluster's settings");
        }
        if (matching.stream()
                        .filter(event -> seesSettings || event.kind() != Event.Kind.SETTING)
                        .count()
                > found.size()) {
            warnings.add("Some events are hidden, because this user may not describe their topics, groups or tokens");
        }
        int omitted = Math.max(0, found.size() - Math.max(0, query.limit()));
        return new Event.History(broker.nodeId(), isCutOff, found.subList(omitted, found.size()), omitted, warnings);
    }
}
