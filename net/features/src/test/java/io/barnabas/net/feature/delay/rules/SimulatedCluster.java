package io.barnabas.net.feature.delay.rules;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.barnabas.log.MemoryShare;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.rules.SequenceCheck;
import io.barnabas.net.broker.clock.rules.NodeClocks;
import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;

/** A schedule's log, the partitions of its topic, and leaders whose steps and messages happen in a random order. */
final class SimulatedCluster {

    static final int PARTITIONS = 3;

    /** The most by which a node's clock is ahead, apart from its jumps. */
    static final long MAX_SKEW_MS = 300;

    private static final Trimmer.Limits LIMITS = new Trimmer.Limits(300, 200, Long.MAX_VALUE, 0, 50);

    /** A record in the topic, with the true time of its append. */
    record Stored(Scheduled record, Note.Writer writer, long timeMs, boolean beginsBatch) {}

    /** A partition of the topic, with the producer state that real ones have. */
    static final class Partition {
        final List<Stored> log = new ArrayList<>();
        ProducerLedger producers = new ProducerLedger();
        int highWatermark;
        int endAtLastTrim;
    }

    /** The whole log, also below its start. */
    final List<StoredRecord> log = new ArrayList<>();

    /** The requests whose intent a failover has cut off. */
    final List<StoredRecord> inLostIntents = new ArrayList<>();

    /** By the value of a record whose cancellation a failover has cut off: the deliveries that had lost their request by then. */
    final Map<String, Set<RecordOrigin>> overtakenBy = new HashMap<>();

    final List<Partition> partitions =
            Stream.generate(Partition::new).limit(PARTITIONS).toList();
    final Map<String, Integer> events = new TreeMap<>();
    long nowMs = 1_800_000_000_000L;
    boolean hasFaults = true;

    /** Whether the topic refuses the records whose value begins with "bad". */
    boolean isStrict = true;

    private final SplittableRandom random;
    private final int maxIntentRecords;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Leader> leaders = new ArrayList<>();

    /** Requests on their way, whose senders have given up on them. */
    private final List<Runnable> lateRequests = new ArrayList<>();

    /** The offset from which an open transaction hides the log. */
    private int stableOffset = Integer.MAX_VALUE;

    private int logStart;
    private int endAtLastTrim;
    private int cluster;
    private long nextProducerId;

    SimulatedCluster(SplittableRandom random, int maxIntentRecords) {
        this.maxIntentRecords = maxIntentRecords;
        this.random = random;
        Stream.generate(Node::new).limit(3).forEach(nodes::add);
        elect();
    }

    void count(String event) {
        events.merge(event, 1, Integer::sum);
    }

    private boolean fails(int oneIn) {
        return hasFaults && random.nextInt(oneIn) == 0;
    }

    void append(byte[] key, byte[] value, Header... headers) {
        log.add(new StoredRecord(log.size(), nowMs, key, value, List.of(headers)));
    }

    private void append(List<Note> notes) {
        for (Note note : notes) {
            count(note.getClass().getSimpleName());
            append(null, note.encode(), new RecordHeader(Note.HEADER, null));
        }
    }

    /** Ends the oldest transaction. Another one may have begun in the meantime. */
    void endTransaction() {
        stableOffset = !hasFaults || fails(4)
                ? Integer.MAX_VALUE
                : random.nextInt(Math.min(stableOffset, log.size()), log.size() + 1);
    }

    /** Elects a leader. The two before it go on. */
    void elect() {
        leaders.add(new Leader());
        if (leaders.size() > 3) {
            leaders.removeFirst();
        }
    }

    /** Sets a node's clock an hour ahead, an hour back, or right. */
    void jump() {
        nodes.get(random.nextInt(nodes.size())).jumpMs = hasFaults ? random.nextInt(-1, 2) * 3_600_000L : 0;
    }

    /** Lets the producer state expire. That takes longer than a request or a deposed leader lasts. */
    void expire() {
        lateRequests.clear();
        leaders.subList(0, leaders.size() - 1).clear();
        leaders.getLast().timeouts++;
        for (Partition partition : partitions) {
            partition.producers = new ProducerLedger();
            partition.highWatermark = partition.log.size();
        }
    }

    /** Fails over to a copy, in which each log lacks another part of its end. */
    void failOver() {
        List<StoredRecord> cut =
                log.subList(random.nextInt(Math.max(endAtLastTrim, log.size() - 25), log.size() + 1), log.size());
        for (StoredRecord entry : cut) {
            if (Note.in(entry).orElse(null) instanceof Note.Intent intent) {
                intent.ids().forEach(id -> inLostIntents.add(log.get(id.intValue())));
            }
        }
        List<StoredRecord> lostCancellations =
                cut.stream().filter(SimulatedCluster::cancels).toList();
        cut.clear();
        for (Partition partition : partitions) {
            int size = partition.log.size();
            int end = random.nextInt(Math.max(partition.endAtLastTrim, size - 6), size + 1);
            while (end < size && !partition.log.get(end).beginsBatch()) {
                end++;
            }
            partition.log.subList(end, size).clear();
            partition.log.replaceAll(
                    stored -> new Stored(stored.record(), Note.Writer.none(0), stored.timeMs(), stored.beginsBatch()));
        }
        lostCancellations.forEach(this::noteLostCancellation);
        cluster++;
        nextProducerId = 0;
        nowMs++;
        elect();
        expire();
    }

    private void noteLostCancellation(StoredRecord cancellation) {
        List<StoredRecord> kept = log.stream()
                .filter(entry -> has(entry, ScheduleHeaders.AT) && Arrays.equals(entry.key(), cancellation.key()))
                .toList();
        List<RecordOrigin> withoutRequest = partitions.stream()
                .flatMap(partition -> partition.log.stream().map(Stored::record))
                .filter(record -> kept.stream().noneMatch(entry -> Arrays.equals(entry.value(), record.value())))
                .map(Scheduled::origin)
                .toList();
        kept.forEach(entry -> overtakenBy
                .computeIfAbsent(Utils.utf8(entry.value()), _ -> new HashSet<>())
                .addAll(withoutRequest));
    }

    static boolean cancels(StoredRecord entry) {
        return has(entry, ScheduleHeaders.CANCEL) || has(entry, ScheduleHeaders.REPLACE);
    }

    static boolean has(StoredRecord entry, String name) {
        return entry.headers().stream().anyMatch(header -> header.key().equals(name));
    }

    boolean isIdle() {
        Leader leader = leaders.getLast();
        return leader.position == log.size() && leader.schedule.waitingCount() == 0;
    }

    void step() {
        nowMs += random.nextInt(hasFaults ? 4 : 40);
        nodes.forEach(Node::nowMs);
        Partition partition = partitions.get(random.nextInt(PARTITIONS));
        partition.highWatermark = fails(2) ? partition.highWatermark : partition.log.size();
        if (!lateRequests.isEmpty() && random.nextInt(20) == 0) {
            lateRequests.remove(random.nextInt(lateRequests.size())).run();
        }
        (fails(4) ? leaders.get(random.nextInt(leaders.size())) : leaders.getLast()).step();
    }

    private final class Node {
        private final NodeClocks clock = new NodeClocks();
        private final long skewMs = random.nextLong(-MAX_SKEW_MS, MAX_SKEW_MS);
        private long jumpMs;

        Node() {
            long _ = nowMs();
        }

        long nowMs() {
            clock.resize(1, 1);
            return clock.time(nowMs + skewMs + jumpMs, nowMs).earliestMs();
        }
    }

    /** The topic, in which a search by time finds only what the schedule cannot know. */
    private final class Logs implements TargetLogs {
        private final ScheduleState schedule;

        Logs(ScheduleState schedule) {
            this.schedule = schedule;
        }

        @Override
        public long endOffset(int partition) {
            return partitions.get(partition).log.size();
        }

        @Override
        public long offsetAt(int partition, long timeMs) {
            return partitions.get(partition).log.stream()
                    .takeWhile(stored -> stored.timeMs() < schedule.lastNoteMs()
                            && schedule.waiting().find(stored.record().id()).isEmpty())
                    .count();
        }

        @Override
        public Chunk read(int partition, long from, ObjLongConsumer<RecordOrigin> found) {
            found.accept(partitions.get(partition).log.get((int) from).record().origin(), from);
            return new Chunk(from + 1, from, 1);
        }
    }

    /** The records of each delivery, which a late request still has when its leader is gone. */
    private final Map<Delivery, List<Scheduled>> contents = new HashMap<>();

    private final class Leader {
        private final Node node = nodes.get(random.nextInt(nodes.size()));
        private final ScheduleState schedule =
                new ScheduleState(new HeapStore(), PARTITIONS, true, new MemoryAccount(new MemoryShare("test", 4_000)));
        private final Dispatcher dispatcher =
                new Dispatcher(schedule, LIMITS, () -> stableOffset < log.size(), maxIntentRecords);
        private final List<Runnable> pending = new ArrayList<>();
        private final String lineage = "cluster " + cluster;
        private int position = logStart;
        private Takeover takeover;
        private boolean serves;
        private int timeouts;

        private boolean leads() {
            return leaders.getLast() == this;
        }

        void step() {
            if (!serves) {
                load();
            } else if (!pending.isEmpty() && random.nextInt(3) > 0) {
                pending.remove(random.nextInt(pending.size())).run();
            } else {
                read(Math.min(random.nextInt(8), stableOffset - position));
                decide();
            }
        }

        private void read(int records) {
            for (int left = records; left > 0 && position < log.size(); left--) {
                schedule.apply(log.get(position++));
            }
            dispatcher.appliedTo(position);
        }

        private void load() {
            if (!leads()) {
                return;
            }
            if (takeover == null) {
                read(Integer.MAX_VALUE);
                serves = schedule.lineage().equals(lineage);
                if (serves) {
                    schedule.forgetDelivered();
                } else {
                    takeover = new Takeover(schedule, lineage);
                    assertDoesNotThrow(() -> takeover.search(new Logs(schedule), node.nowMs()));
                }
                return;
            }
            List<Note> notes = takeover.nextBatch();
            append(notes);
            if (notes.isEmpty()) {
                read(Integer.MAX_VALUE);
                serves = true;
            }
        }

        private void decide() {
            if (dispatcher.needsProducerId()) {
                dispatcher.useProducerId(nextProducerId++);
            }
            for (Delivery delivery : dispatcher.start()) {
                if (schedule.openIntents().after(delivery.writer()).isPresent()) {
                    count(delivery.next() instanceof Delivery.Step.Scan ? "inherited queue" : "queue");
                }
                contents.put(
                        delivery,
                        schedule.records(
                                schedule.openIntents().of(delivery.writer().partition()).stream()
                                        .filter(intent -> intent.writer().equals(delivery.writer()))
                                        .flatMap(intent -> intent.ids().stream())
                                        .toList()));
                goOn(delivery);
            }
            for (int partition : dispatcher.prepare(node.nowMs())) {
                long end = partitions.get(partition).highWatermark;
                pending.add(() -> dispatcher.prepared(partition, end, node.nowMs()));
            }
            List<Note> notes = dispatcher.nextBatch(nowMs);
            if (!notes.isEmpty()) {
                pending.add(() -> write(notes));
            }
            OptionalLong trim = dispatcher.trimmer().trimOffset(nowMs);
            if (trim.isPresent() && leads()) {
                count("trim");
                logStart = (int) trim.getAsLong();
                endAtLastTrim = log.size();
                partitions.forEach(partition -> partition.endAtLastTrim = partition.log.size());
                dispatcher.trimmer().trimmed();
            }
        }

        private void write(List<Note> notes) {
            if (leads()) {
                append(notes);
                long end = log.size();
                pending.add(fails(6) ? () -> write(notes) : () -> dispatcher.appended(end));
            }
        }

        /** Takes a delivery's next step later, unless its request has timed out by then. */
        private void goOn(Delivery delivery) {
            later(delivery, () -> {
                switch (delivery.next()) {
                    case Delivery.Step.Send send -> send(delivery, send);
                    case Delivery.Step.Scan scan -> scan(delivery, (int) scan.fromOffset());
                    case Delivery.Step.Finish _ -> dispatcher.finished(delivery, node.nowMs());
                }
            });
        }

        private void later(Delivery delivery, Runnable action) {
            int begun = timeouts;
            pending.add(() -> {
                if (begun == timeouts) {
                    action.run();
                } else {
                    delivery.unanswered();
                    goOn(delivery);
                }
            });
        }

        private void scan(Delivery delivery, int from) {
            Partition partition = partitions.get(delivery.writer().partition());
            int to = Math.max(from, partition.highWatermark);
            Set<RecordOrigin> found = partition.log.subList(from, to).stream()
                    .filter(stored -> stored.writer().equals(delivery.writer()))
                    .map(stored -> stored.record().origin())
                    .collect(Collectors.toSet());
            count(found.isEmpty() ? "empty scan" : "found by a scan");
            delivery.scanned(found, to, false);
            goOn(delivery);
        }

        private void send(Delivery delivery, Delivery.Step.Send send) {
            Runnable answer;
            if (fails(4)) {
                lateRequests.add(() -> produce(delivery, send));
                answer = delivery::unanswered;
            } else {
                Runnable result = produce(delivery, send);
                answer = fails(4) ? delivery::unanswered : result;
            }
            later(delivery, () -> {
                answer.run();
                goOn(delivery);
            });
        }
    }

    /** Appends a batch to the topic, and returns what its sender does with the answer. */
    private Runnable produce(Delivery delivery, Delivery.Step.Send send) {
        List<Scheduled> records = contents.get(delivery).stream()
                .filter(record -> send.ids().contains(record.id()))
                .toList();
        if (isStrict
                && records.stream()
                        .anyMatch(record -> Utils.utf8(record.value()).startsWith("bad"))) {
            count("refused");
            return () -> delivery.refused("a bad record");
        }
        Note.Writer writer = delivery.writer();
        Partition partition = partitions.get(writer.partition());
        int size = records.size();
        int offset = partition.log.size();
        BatchHeader header = new BatchHeader(
                offset,
                0,
                0,
                BatchHeader.MAGIC,
                0,
                (short) 0,
                size - 1,
                nowMs,
                nowMs,
                writer.producerId(),
                writer.epoch(),
                send.sequence(),
                size);
        SequenceCheck check = partition.producers.check(header);
        count(check.getClass().getSimpleName());
        if (check instanceof SequenceCheck.Next) {
            partition.producers.record(header);
            records.forEach(
                    record -> partition.log.add(new Stored(record, writer, nowMs, partition.log.size() == offset)));
        }
        return switch (check) {
            case SequenceCheck.Next _ -> () -> committed(delivery, offset, offset + size);
            case SequenceCheck.Duplicate twin -> () -> committed(delivery, twin.baseOffset(), twin.lastOffset() + 1);
            case SequenceCheck.OutOfOrder _ -> delivery::outOfSequence;
            default -> delivery::unanswered;
        };
    }

    private void committed(Delivery delivery, long baseOffset, long endOffset) {
        Partition partition = partitions.get(delivery.writer().partition());
        partition.highWatermark = Math.max(partition.highWatermark, (int) endOffset);
        delivery.stored(baseOffset);
    }
}
