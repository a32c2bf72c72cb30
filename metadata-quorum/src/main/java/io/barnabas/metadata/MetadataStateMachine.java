package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Ratis state machine of the metadata: decodes commands, applies them by the rules, stores group records, publishes
 * images.
 */
final class MetadataStateMachine extends BaseStateMachine implements CheckedSnapshots {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataStateMachine.class);

    /**
     * The group store's directory, beside those of Ratis, which moves its snapshot directory away when it installs a
     * snapshot.
     */
    private static final String GROUPS = "groups";

    private static final long SLOW_SNAPSHOT_MS = 1_000;

    /** A start applies the entries after the newest snapshot again, which takes some seconds for this many bytes of offsets. */
    private static final long SNAPSHOT_EVERY_BYTES = 32 << 20;

    private final MetadataSnapshots storage = new MetadataSnapshots();
    private final GroupStore groups = new GroupStore();
    private final Path storageDirectory;
    /** This Raft group's own directory in the storage directory. */
    private final Path directory;

    private final Path groupsDirectory;
    private final SegmentNames segmentNames;
    private final Events events;
    /** Replaced each time that this node's Raft division is opened. */
    private volatile LifeCycle lifeCycle = new LifeCycle("metadata");

    /** The state that commands change and snapshots store. For the thread that applies entries. */
    private MetadataImage state = MetadataImage.EMPTY;

    /** The state as others see it, which group records do not change. */
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /** The size of the entries since the last snapshot was taken or requested. For the thread that applies entries. */
    private long bytesSinceSnapshot;

    /** Replaced each time that this node's Raft division is opened. */
    private volatile Consumer<LogEntryProto> trimRetryCache = _ -> {};

    private volatile boolean isTakingSnapshot;

    /** The last applied entry that all nodes got at once, and the last that only some did, by node. */
    private volatile long announcedIndex = -1;

    private final Map<Integer, Long> announcedByNode = new ConcurrentHashMap<>();

    /** Callbacks to the quorum; called on Ratis' threads, must not block. */
    interface Events {
        /** All entries up to the Raft index are applied, with this image as the result. */
        void applied(MetadataImage image, long index);

        /** The entries since the last snapshot are large. Ratis itself only counts them. */
        void snapshotDue();

        /** A node has sent a heartbeat; returns false when its epoch is unknown. */
        boolean heartbeat(int nodeId, long epoch) throws NodeBehindException;

        /** This node can no longer write the Raft log, or apply its entries. */
        void storageFailed(String reason);

        /** A read has met damage, which the next start would find too. */
        void damaged(String reason);

        /**
         * Ratis closes this node's division: with the node, when it stood for election without a vote, or after a fault of
         * its own. It says so nowhere else.
         */
        void closed();
    }

    /** @param storageDirectory the Raft storage */
    MetadataStateMachine(Path storageDirectory, Events events) {
        this.storageDirectory = storageDirectory;
        this.directory = RaftFiles.directory(storageDirectory);
        this.groupsDirectory = directory.resolve(GROUPS);
        this.segmentNames = new SegmentNames(directory.resolve("current"));
        this.events = events;
        groups.reportDamageTo(events::damaged);
    }

    @Override
    public LifeCycle getLifeCycle() {
        return lifeCycle;
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return lifeCycle.getCurrentState();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage raftStorage) throws IOException {
        lifeCycle = new LifeCycle("metadata");
        getLifeCycle().startAndTransition(() -> {
            super.initialize(server, groupId, raftStorage);
            storage.init(raftStorage);
            trimRetryCache = RetryWindow.trimming(server.getDivision(groupId).getRetryCache());
            load();
        });
    }

    /** Called by the thread that writes the log, before it syncs and acknowledges entries. */
    @Override
    public CompletableFuture<Void> flush(long logIndex) {
        try {
            segmentNames.sync();
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Syncs a received snapshot; called by Ratis before it puts the snapshot into effect. */
    @Override
    public void pause() {
        try {
            storage.settleReceived();
        } catch (IOException e) {
            throw new UncheckedIOException("a snapshot of the metadata cannot be synced", e);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        // Makes it durable that the received snapshot has replaced the old ones.
        DurableFiles.force(directory);
        load();
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    /** Loads the newest snapshot. It replaces all that the group store held; the Raft log brings the later records. */
    private void load() throws IOException {
        Optional<MetadataSnapshots.Snapshot> found = storage.load();
        restoreGroups(found.flatMap(MetadataSnapshots.Snapshot::groups));
        if (found.isEmpty()) {
            setState(MetadataImage.EMPTY);
            setLastAppliedTermIndex(TermIndex.INITIAL_VALUE);
            return;
        }
        MetadataSnapshots.Snapshot snapshot = found.get();
        try {
            setState(ImageCodec.decode(snapshot.image()));
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("metadata snapshot " + snapshot.path() + " cannot be read: " + e.getMessage(), e);
        }
        setLastAppliedTermIndex(snapshot.applied());
        announcedIndex = Math.max(announcedIndex, snapshot.applied().getIndex());
        events.applied(image, snapshot.applied().getIndex());
    }

    private void setState(MetadataImage next) {
        state = next;
        image = next.withoutProposalNumbers();
    }

    private void restoreGroups(Optional<Path> checkpoint) throws IOException {
        try {
            groups.restore(groupsDirectory, checkpoint);
        } catch (IOException e) {
            boolean damaged = e instanceof NoSuchFileException || GroupFiles.isDamage(e.getCause());
            if (checkpoint.isPresent() && damaged) {
                throw new DamagedMetadataException(checkpoint.get(), e.toString(), storageDirectory, e);
            }
            throw e;
        }
    }

    @Override
    public void check(SnapshotInfo snapshot) throws IOException {
        List<Path> files = snapshot.getFiles().stream().map(FileInfo::getPath).toList();
        try {
            storage.verifyImage(snapshot.getTermIndex(), storageDirectory);
            GroupFiles.verify(files, storageDirectory);
        } catch (DamagedMetadataException e) {
            events.damaged(e.damage());
            throw e;
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto failed) {
        events.storageFailed(cause.toString());
    }

    /** Whether a snapshot is being written or loaded. No entry is applied meanwhile. */
    boolean isInSnapshot() {
        return isTakingSnapshot || getLifeCycleState() != LifeCycle.State.RUNNING;
    }

    MetadataImage image() {
        return image;
    }

    /** See {@link MetadataQuorum#announcedIndex}. */
    long announcedIndex(int nodeId) {
        return Math.max(announcedIndex, announcedByNode.getOrDefault(nodeId, -1L));
    }

    GroupRecords groupRecords() {
        return groups;
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        byte[] bytes = request.getMessage().getContent().toByteArray();
        MetadataCommand command;
        try {
            command = CommandCodec.decode(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new StateMachineException("not a metadata command: " + e.getMessage(), e, false);
        }
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(UnsafeByteOperations.unsafeWrap(bytes))
                .setStateMachineContext(command)
                .build();
    }

    /** Called on the leader just before the entry is appended. */
    @Override
    public TransactionContext preAppendTransaction(TransactionContext transaction) {
        if (transaction.getStateMachineContext() instanceof MetadataCommand.AppendGroupRecords records) {
            UnawaitedEntries.awaitingNodes(image, records)
                    .forEach(LogReaders.of(getServer().join())::sendAtOnce);
        }
        return transaction;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        try {
            return apply(transaction);
        } catch (RuntimeException | Error e) {
            InternalErrors.reportIfUnexpected("the metadata state machine", e);
            throw e;
        }
    }

    private CompletableFuture<Message> apply(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        MetadataCommand command = command(transaction, entry);
        Outcome outcome = MetadataRules.apply(state, command, entry.getIndex());
        if (outcome instanceof Outcome.Changed changed) {
            write(command, changed);
            if (changed.image().index() == state.index()) {
                state = changed.image();
            } else {
                setState(changed.image());
            }
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        trimRetryCache.accept(entry);
        if (!UnawaitedEntries.includes(entry)) {
            announcedIndex = Math.max(announcedIndex, entry.getIndex());
        } else if (command instanceof MetadataCommand.AppendGroupRecords records) {
            UnawaitedEntries.awaitingNodes(image, records).forEach(node -> announcedByNode.put(node, entry.getIndex()));
        }
        events.applied(image, entry.getIndex());
        bytesSinceSnapshot += entry.getStateMachineLogEntry().getLogData().size();
        if (bytesSinceSnapshot >= SNAPSHOT_EVERY_BYTES) {
            bytesSinceSnapshot = 0;
            events.snapshotDue();
        }
        return CompletableFuture.completedFuture(message(ResultCodec.encode(outcome, entry.getIndex())));
    }

    /** Returns the command as decoded when this node took the request as the leader, or else decodes it from the log. */
    private MetadataCommand command(TransactionContext transaction, LogEntryProto entry) {
        if (transaction.getStateMachineContext() instanceof MetadataCommand command) {
            return command;
        }
        try {
            return CommandCodec.decode(
                    entry.getStateMachineLogEntry().getLogData().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            // Skipping the entry would let this node's image diverge from those of the other nodes.
            events.storageFailed("entry " + entry.getIndex() + " cannot be read: " + e.getMessage());
            throw new IllegalStateException("metadata entry " + entry.getIndex() + " cannot be read", e);
        }
    }

    private void write(MetadataCommand command, Outcome.Changed outcome) {
        try {
            groups.apply(command, outcome);
        } catch (IOException e) {
            // No later entry may be applied while these records are missing; a restart writes them again from the log.
            events.storageFailed(String.valueOf(e.getMessage()));
            throw new UncheckedIOException(e);
        }
    }

    private static Message message(byte[] reply) {
        return Message.valueOf(UnsafeByteOperations.unsafeWrap(reply));
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        ByteString content = request.getContent();
        try {
            Heartbeat heartbeat = Heartbeat.CODEC.decode(content.toByteArray());
            boolean known = events.heartbeat(heartbeat.nodeId(), heartbeat.epoch());
            return CompletableFuture.completedFuture(message(Heartbeat.Reply.CODEC.encode(new Heartbeat.Reply(known))));
        } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(
                    new StateMachineException("not a heartbeat: " + e.getMessage(), e, false));
        } catch (NodeBehindException e) {
            // Not a reply, which a node would take for a renewal of its session.
            return CompletableFuture.failedFuture(new StateMachineException(String.valueOf(e.getMessage()), false));
        }
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        events.applied(image, index);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex applied = getLastAppliedTermIndex();
        if (applied.getIndex() < 0) {
            return -1;
        }
        long begunNs = System.nanoTime();
        isTakingSnapshot = true;
        try {
            storage.save(applied, ImageCodec.encode(state), groups::checkpoint);
        } catch (RuntimeException | Error e) {
            InternalErrors.reportIfUnexpected("a metadata snapshot", e);
            throw e;
        } finally {
            isTakingSnapshot = false;
        }
        bytesSinceSnapshot = 0;
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs);
        if (tookMs > SLOW_SNAPSHOT_MS) {
            LOG.warn("a metadata snapshot took {} ms, during which this node applied no metadata changes", tookMs);
        }
        LogReaders.of(getServer().join()).keepLog(applied.getIndex());
        return applied.getIndex();
    }

    @Override
    public void close() throws IOException {
        getLifeCycle().checkStateAndClose(() -> {
            groups.close();
            events.closed();
        });
    }
}
