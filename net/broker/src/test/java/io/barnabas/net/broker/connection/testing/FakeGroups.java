package io.barnabas.net.broker.connection.testing;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.group.CommittedOffsets;
import io.barnabas.metadata.rules.group.GroupMachine;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.group.GroupResponse.TopicPartition;
import io.barnabas.metadata.rules.group.GroupSettings;
import io.barnabas.metadata.rules.group.GroupStep;
import io.barnabas.metadata.rules.group.ProgressChanges;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import io.barnabas.metadata.rules.transaction.TransactionStep;
import io.barnabas.metadata.rules.transaction.TransactionSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One shard of groups and transactions by the real rules, in memory: records are committed at once, time passes by
 * {@link #advance(long)} alone. Groups begin their first generation without delay.
 */
public final class FakeGroups implements GroupCoordinator, CommittedOffsets {

    private static final GroupSettings SETTINGS = new GroupSettings(
            new GroupSettings.Classic(100, 1_800_000, 0, 10),
            GroupSettings.DEFAULT.consumer(),
            GroupSettings.DEFAULT.share(),
            GroupSettings.DEFAULT.offsets(),
            GroupSettings.DEFAULT.streams());

    private record Key(String group, String topic, int partition) {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::group).thenComparing(Key::topic).thenComparing(Key::partition);
    }

    private final MetadataQuorum quorum;
    private final GroupMachine machine = new GroupMachine(() -> SETTINGS, this, UUID::randomUUID);
    private final Map<Key, CommittedOffset> offsets = new TreeMap<>(Key.ORDER);
    private final Map<Key, GroupRecord.ShareProgress> progress = new TreeMap<>(Key.ORDER);
    private final Map<Long, CompletableFuture<GroupResponse>> waiting = new HashMap<>();
    private final AtomicLong producerIds = new AtomicLong(5_000);
    private final TransactionMachine transactions = new TransactionMachine(
            () -> TransactionSettings.DEFAULT,
            () -> OptionalLong.of(producerIds.getAndIncrement()),
            _ -> true,
            () -> true);
    private final List<TransactionRecord.OffsetPending> pending = new ArrayList<>();
    private final Map<Long, CompletableFuture<TransactionResponse>> asked = new HashMap<>();
    private long nowMs = 1_000_000;
    private long tickets;
    private boolean reading;

    public FakeGroups(MetadataQuorum quorum) {
        this.quorum = quorum;
        machine.loaded(nowMs, MetadataImage.EMPTY);
    }

    @Override
    public synchronized CompletableFuture<GroupResponse> submit(GroupRequest request) {
        CompletableFuture<GroupResponse> answer = new CompletableFuture<>();
        long ticket = tickets++;
        waiting.put(ticket, answer);
        take(machine.handle(request, ticket, nowMs, quorum.image()));
        advance(0);
        return answer;
    }

    @Override
    public synchronized CompletableFuture<TransactionResponse> submit(TransactionRequest request) {
        CompletableFuture<TransactionResponse> answer = new CompletableFuture<>();
        long ticket = tickets++;
        asked.put(ticket, answer);
        take(transactions.handle(request, ticket, nowMs));
        return answer;
    }

    @Override
    public synchronized CompletableFuture<Optional<List<TransactionSummary>>> transactions() {
        return CompletableFuture.completedFuture(reading ? Optional.empty() : Optional.of(transactions.list()));
    }

    /** Whether the coordinator is still reading what it coordinates. */
    public synchronized void reading(boolean now) {
        reading = now;
    }

    /** Lets time pass. */
    public synchronized void advance(long ms) {
        nowMs += ms;
        take(machine.tick(nowMs, quorum.image()));
        take(transactions.tick(nowMs));
    }

    /** Partitions know at once how a transaction has ended. */
    private void take(TransactionStep step) {
        for (TransactionRecord record : step.records()) {
            if (record instanceof TransactionRecord.OffsetPending waiting) {
                pending.add(waiting);
            } else if (record instanceof TransactionRecord.OffsetsDecided decided) {
                pending.stream()
                        .filter(waiting -> waiting.producerId() == decided.producerId() && decided.committed())
                        .map(TransactionRecord.OffsetPending::offset)
                        .forEach(offset -> offsets.put(key(offset), offset));
                pending.removeIf(waiting -> waiting.producerId() == decided.producerId());
            }
        }
        step.answers().forEach(answer -> asked.remove(answer.ticket()).complete(answer.response()));
        step.endings().forEach(ending -> take(transactions.ended(ending.transactionalId(), ending.marker(), nowMs)));
    }

    private static Key key(CommittedOffset offset) {
        return new Key(offset.group(), offset.topic(), offset.partition());
    }

    private void take(GroupStep step) {
        for (GroupRecord record : step.records()) {
            switch (record) {
                case CommittedOffset offset -> offsets.put(key(offset), offset);
                case GroupRecord.OffsetRemoved removed ->
                    offsets.remove(new Key(removed.group(), removed.topic(), removed.partition()));
                case GroupRecord.GroupRemoved removed ->
                    offsets.keySet().removeIf(key -> key.group().equals(removed.group()));
                case GroupRecord.ShareProgress one ->
                    progress.put(new Key(one.group(), one.topic(), one.partition()), one);
                case GroupRecord.ShareChanges one ->
                    progress.compute(
                            new Key(one.group(), one.topic(), one.partition()),
                            (_, before) -> ProgressChanges.apply(before, one.runs()));
                case GroupRecord.ShareHolderRemoved removed ->
                    progress.remove(new Key(removed.group(), removed.topic(), removed.partition()));
                case GroupRecord.Membership membership -> {}
            }
        }
        step.answers().forEach(answer -> waiting.remove(answer.ticket()).complete(answer.response()));
    }

    @Override
    public synchronized CompletableFuture<Listing> list() {
        return CompletableFuture.completedFuture(new Listing(machine.list(), !reading));
    }

    @Override
    public List<CommittedOffset> committedOffsets(String group) {
        return offsets(group);
    }

    @Override
    public synchronized List<CommittedOffset> offsets(String group) {
        return offsets.values().stream()
                .filter(offset -> offset.group().equals(group))
                .toList();
    }

    @Override
    public synchronized Optional<CommittedOffset> offset(String group, String topic, int partition) {
        return Optional.ofNullable(offsets.get(new Key(group, topic, partition)));
    }

    @Override
    public synchronized List<GroupRecord.ShareProgress> progress(String group) {
        return progress.values().stream()
                .filter(one -> one.group().equals(group))
                .toList();
    }

    @Override
    public synchronized Optional<GroupRecord.ShareProgress> progress(String group, String topic, int partition) {
        return Optional.ofNullable(progress.get(new Key(group, topic, partition)));
    }

    @Override
    public synchronized Set<TopicPartition> pending(String group) {
        Set<TopicPartition> partitions = new TreeSet<>();
        pending.stream()
                .map(TransactionRecord.OffsetPending::offset)
                .filter(offset -> offset.group().equals(group))
                .forEach(offset -> partitions.add(new TopicPartition(offset.topic(), offset.partition())));
        return partitions;
    }

    @Override
    public void close() {
        asked.values().forEach(answer -> answer.cancel(false));
        waiting.values().forEach(answer -> answer.cancel(false));
    }
}
