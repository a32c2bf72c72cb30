package io.barnabas.net.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.rules.SequenceCheck;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionPermit;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionEnding;
import io.barnabas.metadata.rules.transaction.TransactionMachine;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionPhase;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.metadata.rules.transaction.TransactionSettings;
import io.barnabas.metadata.rules.transaction.TransactionStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A few partitions, a coordinator that is replaced now and then, and producers of one transactional id that die and are
 * replaced. What they tell each other is on its way for as long as chance wants, and may arrive twice or not at all.
 */
final class TransactionWorld {

    private static final String ID = "writer";
    private static final UUID TOPIC = new UUID(7, 7);
    private static final int PARTITIONS = 3;
    private static final int TRANSACTIONS = 8;
    private static final int TIMEOUT_MS = 1_000;

    private final SplittableRandom random;
    private final boolean takesNewEpochs;
    private final List<Runnable> underWay = new ArrayList<>();
    private final List<Partition> partitions = new ArrayList<>();
    private final Map<Integer, Fate> told = new HashMap<>();

    /** The transactions whose offsets wait in the group store, and those whose offsets it has committed. */
    private final Set<Integer> pendingOffsets = new HashSet<>();

    private final Set<Integer> committedOffsets = new HashSet<>();
    private Coordinator coordinator;
    private Client client;
    private boolean takesRepeatedEnds;
    private boolean isCalm;
    private long nowMs = 1_000;
    private long ids = 100;
    private int transactions;

    /** What a client was told of a transaction, and what partitions said of its batches. */
    private static final class Fate {
        private final Set<Integer> written = new HashSet<>();
        private Optional<Boolean> committed = Optional.empty();
        private boolean hasOffsets;
    }

    TransactionWorld(SplittableRandom random, boolean takesNewEpochs) {
        this.random = random;
        this.takesNewEpochs = takesNewEpochs;
        for (int i = 0; i < PARTITIONS; i++) {
            partitions.add(new Partition(i));
        }
        this.coordinator = new Coordinator(1, List.of());
    }

    /** Switches a rule off: partitions take a repeated end for that of the transaction that is open. */
    void takeRepeatedEnds() {
        takesRepeatedEnds = true;
    }

    void run() {
        client = new Client();
        client.begin();
        for (int steps = 0; steps < 20_000 && (transactions < TRANSACTIONS || !underWay.isEmpty()); steps++) {
            isCalm = transactions >= TRANSACTIONS;
            if (!isCalm && random.nextInt(60) == 0) {
                client.isAlive = false;
                client = new Client();
                client.begin();
            }
            if (!isCalm && random.nextInt(80) == 0) {
                coordinator.crash();
            }
            if (random.nextInt(20) == 0) {
                pass(random.nextInt(400));
            }
            if (!underWay.isEmpty()) {
                underWay.remove(random.nextInt(underWay.size())).run();
            }
        }
        // Whoever is gone is timed out, and that is told too.
        for (int i = 0; i < 10; i++) {
            pass(2 * TIMEOUT_MS);
            while (!underWay.isEmpty()) {
                underWay.remove(random.nextInt(underWay.size())).run();
            }
        }
    }

    private void pass(long ms) {
        nowMs += ms;
        coordinator.take(coordinator.machine.tick(nowMs));
    }

    /** Sends a message; what is lost is sent again, so that it may also arrive twice. */
    private void send(Runnable message) {
        if (!isCalm && random.nextInt(10) == 0) {
            underWay.add(() -> send(message));
            if (random.nextBoolean()) {
                return;
            }
        }
        underWay.add(message);
    }

    void check() {
        for (Partition partition : partitions) {
            assertThat(partition.ledger.stableOffset(partition.log.size()))
                    .as("nothing is left open in %s", partition)
                    .isEqualTo(partition.log.size());
        }
        assertThat(pendingOffsets).as("no offsets are left pending").isEmpty();
        told.forEach((transaction, fate) -> {
            Set<Boolean> ends = new HashSet<>();
            Set<Integer> found = new HashSet<>();
            for (Partition partition : partitions) {
                for (int i = 0; i < partition.log.size(); i++) {
                    if (partition.log.get(i).transaction() == transaction) {
                        assertThat(found.add(partition.number))
                                .as("transaction %d is once in %s", transaction, partition)
                                .isTrue();
                        ends.add(partition.isCommitted(i));
                    }
                }
            }
            if (fate.hasOffsets || committedOffsets.contains(transaction)) {
                ends.add(committedOffsets.contains(transaction));
            }
            assertThat(ends).as("transaction %d is not torn", transaction).hasSizeLessThan(2);
            fate.committed.ifPresent(committed -> {
                assertThat(ends)
                        .as("transaction %d is as its client was told", transaction)
                        .isSubsetOf(committed);
                if (committed) {
                    assertThat(found).isEqualTo(fate.written);
                }
            });
            if (ends.contains(true)) {
                assertThat(found).as("all of transaction %d", transaction).containsAll(fate.written);
            }
        });
    }

    /** A batch or a marker. */
    private record Entry(BatchHeader header, int transaction, boolean committed) {}

    private final class Partition {

        private final int number;
        private final ProducerLedger ledger = new ProducerLedger();
        private final List<Entry> log = new ArrayList<>();
        private long coordinatorEpoch;

        Partition(int number) {
            this.number = number;
        }

        TransactionPartition id() {
            return new TransactionPartition(TOPIC, number);
        }

        boolean isCommitted(int position) {
            long producer = log.get(position).header().producerId();
            return log.subList(position, log.size()).stream()
                    .filter(entry ->
                            entry.header().isControl() && entry.header().producerId() == producer)
                    .findFirst()
                    .orElseThrow()
                    .committed();
        }

        /** As the produce handler and the leader's driver do it. */
        void write(
                Producer producer,
                int sequence,
                int transaction,
                Optional<TransactionPermit> permit,
                Consumer<Boolean> answer) {
            BatchHeader batch = header(producer, sequence, 0x10);
            switch (ledger.check(batch, permit)) {
                case SequenceCheck.Next next -> {
                    log.add(new Entry(batch, transaction, false));
                    ledger.record(batch);
                    send(() -> answer.accept(true));
                }
                case SequenceCheck.Duplicate twin -> send(() -> answer.accept(true));
                case SequenceCheck.NotInTransaction _, SequenceCheck.TransactionBefore _ -> {
                    if (permit.isPresent()) {
                        send(() -> answer.accept(false));
                        return;
                    }
                    TransactionPermit given = new TransactionPermit(1, log.size());
                    ask(
                            new TransactionRequest.AddPartitions(ID, producer, Set.of(id()), !takesNewEpochs),
                            (response, epoch) -> {
                                coordinatorEpoch = Math.max(coordinatorEpoch, epoch);
                                if (response instanceof TransactionResponse.Partitions(var missing)
                                        && missing.isEmpty()) {
                                    write(producer, sequence, transaction, Optional.of(given), answer);
                                } else {
                                    send(() -> answer.accept(false));
                                }
                            });
                }
                default -> send(() -> answer.accept(false));
            }
        }

        /** As {@link LedPartitions} does it. */
        boolean end(TransactionEnding ending, long epoch) {
            if (epoch < coordinatorEpoch) {
                return false;
            }
            TransactionEnd.ToldBy toldBy =
                    ending.isEpochNew() ? TransactionEnd.ToldBy.EPOCH : TransactionEnd.ToldBy.NUMBER;
            SequenceCheck check = ledger.checkEnd(new TransactionEnd(
                    ending.marker().id(),
                    ending.marker().epoch(),
                    ending.committed(),
                    ending.number(),
                    takesRepeatedEnds ? TransactionEnd.ToldBy.NOTHING : toldBy));
            if (check instanceof SequenceCheck.Next) {
                BatchHeader marker = header(ending.marker(), -1, 0x30);
                log.add(new Entry(marker, -1, ending.committed()));
                ledger.recordEnd(marker, ending.number(), nowMs);
            }
            return true;
        }

        private BatchHeader header(Producer producer, int sequence, int attributes) {
            return new BatchHeader(
                    log.size(),
                    100,
                    1,
                    (byte) 2,
                    0,
                    (short) attributes,
                    0,
                    nowMs,
                    nowMs,
                    producer.id(),
                    producer.epoch(),
                    sequence,
                    1);
        }

        @Override
        public String toString() {
            return "partition " + number + " " + log;
        }
    }

    /** Hears an answer, and under which epoch it was given. */
    private interface Listener {
        void hear(TransactionResponse response, long coordinatorEpoch);
    }

    /** Asks whoever coordinates when the question arrives; asks again when that one is gone before it answers. */
    private void ask(TransactionRequest request, Listener listener) {
        Runnable question = () -> coordinator.ask(request, listener);
        if (request instanceof TransactionRequest.End end && !end.takesNewEpoch()) {
            // One that arrives twice can end the next transaction: what KIP-890 is for.
            underWay.add(question);
        } else {
            send(question);
        }
    }

    private final class Coordinator {

        private final long epoch;
        private final List<TransactionRecord> stored;
        private final TransactionMachine machine;
        private final Map<Long, Runnable> askAgain = new HashMap<>();
        private final Map<Long, Listener> listeners = new HashMap<>();
        private long tickets;

        Coordinator(long epoch, List<TransactionRecord> stored) {
            this.epoch = epoch;
            this.stored = new ArrayList<>(stored);
            this.machine = new TransactionMachine(
                    () -> new TransactionSettings(60_000, 1L << 40),
                    () -> OptionalLong.of(ids++),
                    _ -> true,
                    () -> true);
            stored.forEach(machine::replay);
        }

        void ask(TransactionRequest request, Listener listener) {
            long ticket = tickets++;
            listeners.put(ticket, listener);
            askAgain.put(ticket, () -> TransactionWorld.this.ask(request, listener));
            TransactionStep step = machine.handle(request, ticket, nowMs);
            if (!isCalm && random.nextInt(60) == 0) {
                // What it has decided is not committed, and nobody hears of it.
                crash();
            } else {
                take(step);
            }
        }

        void take(TransactionStep step) {
            step.records().forEach(this::store);
            for (TransactionStep.Answer answer : step.answers()) {
                askAgain.remove(answer.ticket());
                Listener listener = listeners.remove(answer.ticket());
                send(() -> listener.hear(answer.response(), epoch));
            }
            step.endings().forEach(ending -> {
                Set<TransactionPartition> untold = new HashSet<>(ending.partitions());
                ending.partitions().forEach(partition -> tell(ending, partition, untold));
            });
        }

        /** As {@link MarkerWriter} does it; what a former coordinator has sent stays under way. */
        private void tell(TransactionEnding ending, TransactionPartition partition, Set<TransactionPartition> untold) {
            send(() -> {
                boolean isTold = partitions.get(partition.partition()).end(ending, epoch);
                if (coordinator != this) {
                    return;
                }
                if (!isTold) {
                    tell(ending, partition, untold);
                } else if (untold.remove(partition) && untold.isEmpty()) {
                    take(machine.ended(ending.transactionalId(), ending.marker(), nowMs));
                }
            });
        }

        /** Keeps what the store would: the newest state, and what the transaction under way writes to. */
        private void store(TransactionRecord record) {
            if (record instanceof TransactionRecord.State state) {
                stored.removeIf(TransactionRecord.State.class::isInstance);
                if (state.phase() != TransactionPhase.ONGOING && !state.phase().isEnding()) {
                    stored.clear();
                }
                stored.addFirst(state);
            } else if (record instanceof TransactionRecord.OffsetPending pending) {
                pendingOffsets.add((int) pending.offset().offset());
            } else if (record instanceof TransactionRecord.OffsetsDecided decided) {
                if (decided.committed()) {
                    committedOffsets.addAll(pendingOffsets);
                }
                pendingOffsets.clear();
            } else {
                stored.add(record);
            }
        }

        void crash() {
            coordinator = new Coordinator(epoch + 1, stored);
            List.copyOf(askAgain.values()).forEach(Runnable::run);
            coordinator.take(coordinator.machine.loaded(nowMs));
        }
    }

    /** A producer, from its start to its end. */
    private final class Client {

        private final Map<Integer, Integer> sequences = new HashMap<>();
        private boolean isAlive = true;
        private Producer producer;

        void begin() {
            Optional<Producer> known = Optional.ofNullable(producer);
            ask(new TransactionRequest.Begin(ID, TIMEOUT_MS, known), (response, epoch) -> {
                if (!isAlive || !Optional.ofNullable(producer).equals(known)) {
                    return;
                }
                if (response instanceof TransactionResponse.Identity(Producer given)) {
                    producer = given;
                    sequences.clear();
                    next();
                } else if (known.isEmpty()) {
                    begin();
                } else {
                    replace();
                }
            });
        }

        /** Shut out: another one goes on. */
        private void replace() {
            isAlive = false;
            client = new Client();
            client.begin();
        }

        /** Writes to some partitions, and ends the transaction once all have answered. */
        private void next() {
            if (transactions >= TRANSACTIONS) {
                return;
            }
            int transaction = transactions++;
            Fate fate = new Fate();
            told.put(transaction, fate);
            if (takesNewEpochs && random.nextBoolean()) {
                sendOffsets(transaction, fate);
            } else {
                write(transaction, fate);
            }
        }

        private void sendOffsets(int transaction, Fate fate) {
            var offset = new GroupRecord.CommittedOffset(
                    "group", TOPIC, "input", 0, transaction, -1, "", nowMs, Optional.empty());
            boolean[] isAnswered = new boolean[1];
            ask(new TransactionRequest.CommitOffsets(ID, producer, "group", List.of(offset), true), (response, _) -> {
                if (!isAlive || isAnswered[0]) {
                    return;
                }
                isAnswered[0] = true;
                fate.hasOffsets = response instanceof TransactionResponse.Done;
                if (fate.hasOffsets && random.nextInt(4) != 0) {
                    write(transaction, fate);
                } else {
                    end(fate, fate.hasOffsets && random.nextInt(4) != 0, false);
                }
            });
        }

        private void write(int transaction, Fate fate) {
            Set<Integer> to = new HashSet<>();
            for (int i = random.nextInt(PARTITIONS); i >= 0; i--) {
                to.add(random.nextInt(PARTITIONS));
            }
            Set<Integer> waiting = new HashSet<>(to);
            boolean[] hasFailed = new boolean[1];
            for (int number : to) {
                int sequence = sequences.merge(number, 1, Integer::sum) - 1;
                Producer sender = producer;
                Runnable write = () -> partitions
                        .get(number)
                        .write(sender, sequence, transaction, Optional.empty(), isWritten -> {
                            if (!isAlive || !waiting.remove(number)) {
                                return;
                            }
                            if (isWritten) {
                                fate.written.add(number);
                            }
                            hasFailed[0] |= !isWritten;
                            if (waiting.isEmpty()) {
                                end(fate, !hasFailed[0] && random.nextInt(4) != 0, hasFailed[0]);
                            }
                        });
                if (takesNewEpochs) {
                    send(write);
                } else {
                    announce(sender, number, write);
                }
            }
        }

        private void announce(Producer sender, int number, Runnable write) {
            TransactionPartition partition = partitions.get(number).id();
            boolean[] isSent = new boolean[1];
            ask(new TransactionRequest.AddPartitions(ID, sender, Set.of(partition), false), (response, epoch) -> {
                if (isAlive && !isSent[0] && response instanceof TransactionResponse.Partitions) {
                    isSent[0] = true;
                    send(write);
                }
            });
        }

        /** @param hasFailed a batch was refused and may still be under way, so that the producer needs a new epoch (KIP-360) */
        private void end(Fate fate, boolean commit, boolean hasFailed) {
            Producer sender = producer;
            ask(new TransactionRequest.End(ID, sender, commit, takesNewEpochs), (response, epoch) -> {
                if (!isAlive || fate.committed.isPresent()) {
                    return;
                }
                if (response instanceof TransactionResponse.Identity(Producer given)) {
                    fate.committed = Optional.of(commit);
                    if (!given.equals(producer)) {
                        producer = given;
                        sequences.clear();
                    }
                    if (hasFailed && !takesNewEpochs) {
                        begin();
                    } else {
                        next();
                    }
                } else if (response instanceof TransactionResponse.Failed failed
                        && failed.error() == GroupError.CONCURRENT_TRANSACTIONS) {
                    end(fate, commit, hasFailed);
                } else {
                    replace();
                }
            });
        }
    }
}
