package io.barnabas.net.node;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DiskMarkFile;
import io.barnabas.net.node.rules.OldDiskRule;
import io.barnabas.net.node.rules.OldDiskRule.Mark;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes and reports the marks that the {@link OldDiskRule} asks for, and stops the replicas in a directory that is an old copy. */
final class DiskMarker {

    private static final Logger LOG = LoggerFactory.getLogger(DiskMarker.class);

    /** How long a stop waits for the disks, which may hang, and then for the quorum, which may be gone. */
    private static final long STOP_TIMEOUT_MS = 1_000;

    private final int nodeId;
    private final UUID incarnation;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final OldDiskRule rule;
    private final List<DiskMarkFile> files = new ArrayList<>();

    /** The last write in each directory. Each has a thread, so that a hung disk holds up no other. */
    private final Map<DiskMarkFile, CompletableFuture<Void>> writes = new HashMap<>();

    private CompletableFuture<?> report = CompletableFuture.completedFuture(null);
    private boolean isStopping;

    DiskMarker(int nodeId, UUID incarnation, DataDirectories directories, MetadataQuorum quorum, PartitionHost host)
            throws IOException {
        this.nodeId = nodeId;
        this.incarnation = incarnation;
        this.quorum = quorum;
        this.host = host;
        this.rule = new OldDiskRule(nodeId, System.nanoTime());
        for (DataDirectory directory : directories.opened()) {
            files.add(DiskMarkFile.read(directory));
        }
    }

    /**
     * Stops the replicas on old copies for good, and then gives those directories new ids. To be called when the node has
     * registered, which shows that it has all of the metadata, and before its replicas may vote.
     *
     * @return whether there was an old copy
     */
    boolean stopOldCopies() throws IOException {
        boolean found = false;
        for (DiskMarkFile file : files) {
            if (rule.isOldCopy(quorum.image(), file.mark())) {
                LOG.error(
                        "{} is an old copy of this node's disk, so its replicas may lack acknowledged records and are stopped; see"
                                + " docs/operate/clones.md#old-disks",
                        file.path());
                host.stopReplicasIn(
                        file.path(),
                        "its disk is an old copy, such as a snapshot (first read docs/operate/clones.md#old-disks)");
                file.write(new Mark(UUID.randomUUID(), 0));
                found = true;
            }
        }
        return found;
    }

    /** Returns the id with which the node registers. When it is new, the metadata takes the replicas that the node lacks for lost. */
    UUID storage() {
        return files.getFirst().mark().directory();
    }

    Task task() {
        return new Task("marking the data directories", Duration.ofMillis(250), this::markAndReport);
    }

    private synchronized void markAndReport() {
        if (!isStopping) {
            markIfDue();
            if (report.isDone()) {
                report = report();
            }
        }
    }

    private void markIfDue() {
        List<Mark> marks = files.stream().map(DiskMarkFile::mark).toList();
        rule.next(quorum.image(), marks, host.metrics().durableWrites(), isStopping, System.nanoTime())
                .ifPresent(number -> files.forEach(file ->
                        writes.compute(file, (_, last) -> last == null || last.isDone() ? write(file, number) : last)));
    }

    private static CompletableFuture<Void> write(DiskMarkFile file, long number) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        file.write(new Mark(file.mark().directory(), number));
                    } catch (IOException e) {
                        // The checks of the disks report a full or failed one.
                        LOG.debug("cannot mark {}", file.path(), e);
                    }
                },
                Thread.ofPlatform().daemon().name("disk-mark")::start);
    }

    private CompletableFuture<?> report() {
        MetadataImage image = quorum.image();
        Map<UUID, Long> marks = files.stream()
                .map(DiskMarkFile::mark)
                .filter(mark -> rule.isUnreported(image, mark))
                .collect(Collectors.toMap(Mark::directory, Mark::number));
        return image.node(nodeId)
                .filter(node -> node.incarnation().equals(incarnation) && !marks.isEmpty())
                .<CompletableFuture<?>>map(
                        node -> quorum.propose(new MetadataCommand.ReportDiskMarks(nodeId, node.epoch(), marks)))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Writes and reports the last marks. Completes normally within a short time, whether or not that has worked. */
    synchronized CompletableFuture<?> markStop() {
        isStopping = true;
        markIfDue();
        return endWrites().thenCompose(_ -> inTime(report()));
    }

    /** Lets the writes end while the directories are locked. */
    void close() {
        endWrites().join();
    }

    private synchronized CompletableFuture<?> endWrites() {
        isStopping = true;
        return inTime(CompletableFuture.allOf(writes.values().toArray(CompletableFuture[]::new)));
    }

    private static CompletableFuture<?> inTime(CompletableFuture<?> step) {
        return step.handle((_, _) -> true).completeOnTimeout(false, STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
