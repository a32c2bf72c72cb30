package io.barnabas.net.feature.audit;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.AuditEntry;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.broker.events.AuditQueue;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the entries of this node after their changes, which never wait for it. So a crash can lose the last ones. A file says
 * whether the node's last process has stopped in order, and has the entries that it could not propose any more.
 */
final class AuditWriter {

    private static final Logger LOG = LoggerFactory.getLogger(AuditWriter.class);

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** A disk that hangs must not keep the node from stopping. */
    private static final Duration SAVE_TIMEOUT = Duration.ofSeconds(2);

    private static final int CHARS_AT_ONCE = 128 << 10;

    private final int node;
    private final AuditQueue queue;
    private final MetadataQuorum quorum;
    private final Path file;
    private final long startMs;
    private volatile boolean isLoaded;
    private boolean isMarked;
    private boolean isClosed;

    /** The content of the file. */
    record Unsent(boolean isRunning, List<AuditEntry> entries) {}

    AuditWriter(int node, AuditQueue queue, MetadataQuorum quorum, Path file, long startMs) {
        this.startMs = startMs;
        this.node = node;
        this.queue = queue;
        this.quorum = quorum;
        this.file = file;
    }

    Task task() {
        return new Task("writing the audit trail", PAUSE, this::write).onlyWhile(queue::isOpen);
    }

    private void write() throws InterruptedException {
        if (!isLoaded) {
            load();
            isLoaded = true;
        }
        markRunning();
        List<AuditEntry> entries = queue.oldest(CHARS_AT_ONCE);
        try {
            if (!entries.isEmpty()) {
                quorum.propose(new MetadataCommand.AppendAudit(entries)).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                queue.stored(entries);
            }
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("the quorum has not taken entries of the audit trail; retrying", e);
        }
    }

    private void load() {
        try {
            Unsent unsent = ReportJson.read(Files.readString(file), Unsent.class);
            unsent.entries().forEach(queue::put);
            if (unsent.isRunning()) {
                queue.gap(
                        "Node " + node
                                + " was not stopped in order, so the last changes that were sent to it may be missing; its log has them");
            }
        } catch (NoSuchFileException _) {
            noteEmptyDisk();
        } catch (IOException e) {
            queue.gap("Node " + node + " cannot read the entries that it had at its last stop: " + Causes.message(e));
        }
    }

    /** Nothing was lost with an earlier disk if the trail is younger than this process. */
    private void noteEmptyDisk() {
        AtomicBoolean hasEarlier = new AtomicBoolean();
        quorum.groupRecords()
                .scanAudit(0, Optional.empty(), entry -> hasEarlier.compareAndSet(false, entry.timeMs() < startMs));
        if (hasEarlier.get()) {
            queue.gap(
                    "Node " + node
                            + " has started with an empty disk; unless it is new, the last changes that were sent to it may be missing");
        }
    }

    /** The loaded entries stay in the file. Proposing them again changes nothing. */
    private synchronized void markRunning() {
        try {
            if (!isMarked && !isClosed) {
                DurableFile.replace(file, ReportJson.write(new Unsent(true, queue.oldest(Long.MAX_VALUE))));
                isMarked = true;
            }
        } catch (IOException e) {
            LOG.debug("cannot write {}; retrying", file, e);
        }
    }

    /** Stores what the quorum has not taken, after the last request. */
    void saveRest() {
        try {
            if (queue.isOpen()) {
                Thread.startVirtualThread(this::save).join(SAVE_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void save() {
        isClosed = true;
        if (!isLoaded) {
            load();
        }
        try {
            DurableFile.replace(file, ReportJson.write(new Unsent(false, queue.oldest(Long.MAX_VALUE))));
        } catch (IOException e) {
            LOG.warn("cannot store the last entries of the audit trail, which will show a gap: {}", e.toString());
        }
    }
}
