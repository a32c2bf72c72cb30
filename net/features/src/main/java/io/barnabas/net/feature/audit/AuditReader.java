package io.barnabas.net.feature.audit;

import io.barnabas.metadata.AuditRows;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.AuditMessages;
import io.barnabas.net.broker.BrokerView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Answers queries from this node's copy of the audit trail, one at a time, and says what may be missing. Blocks. */
final class AuditReader {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final BrokerView broker;
    private final MetadataQuorum quorum;

    AuditReader(BrokerView broker, MetadataQuorum quorum) {
        this.broker = broker;
        this.quorum = quorum;
    }

    AuditMessages.Trail read(AuditMessages.Query query) {
        boolean isCurrent = quorum.catchUp()
                .handle((_, failure) -> failure == null)
                .completeOnTimeout(false, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        MetadataImage image = broker.image();
        if (!image.has(FeatureLevels.Feature.AUDIT_TRAIL)) {
            throw AdminException.refused(
                    "the audit trail begins with 'barnabas upgrade finish'; until then, only the nodes' logs have the changes");
        }
        List<String> warnings = new ArrayList<>();
        if (!isCurrent) {
            warnings.add(
                    "Node " + broker.nodeId() + " cannot reach the metadata quorum, so recent entries may be missing.");
        }
        image.nodes().values().stream()
                .filter(NodeInfo::fenced)
                .forEach(node -> warnings.add(
                        "Node " + node.id() + " is down, so the last changes that were sent to it may be missing."));
        if (image.index() >= QuorumRecoveryRules.SKIPPED_INDEXES) {
            warnings.add(
                    "The metadata quorum has been recovered once. The last entries before that may be missing, as their changes are.");
        }
        return new AuditMessages.Trail(
                scan(query, warnings).stream()
                        .map(entry -> new AuditMessages.Entry(
                                entry.timeMs(),
                                ReportJson.label(entry.kind()),
                                entry.user(),
                                entry.address(),
                                entry.node(),
                                entry.text(),
                                entry.count()))
                        .toList(),
                warnings);
    }

    private synchronized NavigableSet<AuditEntry> scan(AuditMessages.Query query, List<String> warnings) {
        // A topic's name stands between characters that no name has.
        Predicate<String> isAbout = Optional.ofNullable(query.topic())
                .map(topic -> Pattern.compile("(?<![\\w.-])" + Pattern.quote(topic) + "(?![\\w.-])")
                        .asPredicate())
                .orElse(_ -> true);
        NavigableSet<AuditEntry> newest = new TreeSet<>(AuditEntry.ORDER);
        AtomicLong omitted = new AtomicLong();
        // A gap is noted after the entries that it stands for, possibly much later.
        AuditRows.Dropped dropped = quorum.groupRecords()
                .scanAudit(query.sinceMs(), Optional.ofNullable(query.user()), entry -> {
                    if ((entry.kind() == AuditEntry.Kind.GAP
                                    || entry.timeMs() <= query.untilMs() && isAbout.test(entry.text()))
                            && newest.add(entry)
                            && newest.size() > AuditMessages.MAX_ENTRIES) {
                        newest.removeFirst();
                        omitted.incrementAndGet();
                    }
                });
        if (omitted.get() > 0) {
            warnings.add(omitted + " earlier entries match too; to see them, add --until "
                    + Instant.ofEpochMilli(newest.first().timeMs()) + ", or select a user or a topic.");
        }
        if (dropped.changesMs() > Math.max(0, query.sinceMs() - 1)) {
            warnings.add("The trail is full: changes of the busiest users were removed up to "
                    + Instant.ofEpochMilli(dropped.changesMs()) + ".");
        }
        if (dropped.rejectionsMs() > Math.max(0, query.sinceMs() - 1)) {
            warnings.add("Rejections were removed up to " + Instant.ofEpochMilli(dropped.rejectionsMs()) + ".");
        }
        return newest;
    }
}
