package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Call.EndTransaction.Consumed;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.LogContent.Entry;
import io.barnabas.chaos.rules.history.RecordedHistory;
import io.barnabas.chaos.rules.history.Records;
import io.barnabas.chaos.rules.history.Result;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The operations that one log must agree with at a checkpoint. They have an order, but all have the checkpoint's time. */
final class Transcript {

    private static final int PRODUCER = 1;
    private static final int CONSUMER = 2;
    private static final Result POSSIBLE = new Result.Unknown("not acknowledged, or its loss is allowed");

    private final Facts facts;
    private final long timeNs;
    private final RecordedHistory history = new RecordedHistory();
    private final Map<TopicPartition, List<Entry>> read = new LinkedHashMap<>();
    private final Map<String, Long> rowKeys = new HashMap<>();
    private int clients = CONSUMER;
    private long operations;

    private Transcript(Facts facts, long timeNs) {
        this.facts = facts;
        this.timeNs = timeNs;
    }

    static History of(LogContent log, Facts facts, long timeNs) {
        Transcript transcript = new Transcript(facts, timeNs);
        boolean isPrimary = log.role() == LogContent.Role.PRIMARY;
        transcript.addRecords(log, isPrimary ? Losses.required(facts, log) : Map.of());
        if (log.isCommitted()) {
            // A copy or a failover may end within a transaction.
            transcript.addTransactions(isPrimary && facts.first(Round.class).isEmpty());
        }
        if (log.isCommitted() && isPrimary) {
            facts.first(Round.class).ifPresent(round -> round.groups().forEach(transcript::addGroup));
            facts.first(Fact.FinalState.class).ifPresent(state -> state.queues().forEach(transcript::addQueue));
            facts.all(Fact.Position.class).forEach(position -> transcript.addApplication(log, position));
        }
        return transcript.history;
    }

    /** Returns each end offset after the one that it must not fall below, as the high watermarks of one reader. */
    static History ofEndOffsets(Facts facts, long timeNs) {
        Transcript transcript = new Transcript(facts, timeNs);
        long firstLossMs = facts.first(Fact.LossExpected.class)
                .map(Fact.LossExpected::atMs)
                .orElse(Long.MAX_VALUE);
        Map<TopicPartition, TreeMap<Integer, Fact.EndOffset>> latest = new HashMap<>();
        for (Fact.EndOffset end : facts.all(Fact.EndOffset.class)) {
            TreeMap<Integer, Fact.EndOffset> byEpoch = latest.computeIfAbsent(end.partition(), _ -> new TreeMap<>());
            // A former leader may still answer, with the end of its own epoch.
            Fact.EndOffset before = Optional.ofNullable(byEpoch.floorEntry(end.leaderEpoch()))
                    .or(() -> Optional.ofNullable(byEpoch.firstEntry()))
                    .map(Map.Entry::getValue)
                    .orElse(end);
            byEpoch.put(end.leaderEpoch(), end);
            if (end.askedMs() + Fact.EndOffset.TIMEOUT_MS < firstLossMs
                    || Set.of(Excuse.Kind.EXPIRED)
                            .containsAll(facts.excuses(end.partition().topic(), before.askedMs()))) {
                int reader = ++transcript.clients;
                for (Fact.EndOffset answer : List.of(before, end)) {
                    transcript.add(
                            reader,
                            new Call.Poll(end.partition(), 0, Call.Reading.SOUGHT),
                            new Answer.Polled(-1, answer.offset(), -1, 0, Records.NONE));
                }
            }
        }
        return transcript.history;
    }

    private void addRecords(LogContent log, Map<Long, Long> required) {
        facts.writes().stream()
                .filter(Write::isRow)
                .map(Write::topic)
                .distinct()
                .forEach(topic -> history.add(new Event.TopicDeclared(timeNs, topic, true, false)));
        Map<Long, List<Entry>> found = log.byNumber();
        for (Write write : facts.writes()) {
            Long offset = required.get(write.number());
            addSend(
                    write,
                    found.getOrDefault(write.number(), List.of()),
                    offset == null ? POSSIBLE : new Result.Ok(new Answer.Sent(offset)));
        }
        log.entries()
                .filter(entry ->
                        entry.number() >= 0 && facts.write(entry.number()).isEmpty())
                .forEach(entry -> read(entry.partition()).add(entry));
        read.forEach((partition, entries) ->
                add(CONSUMER, new Call.Poll(partition, 0, Call.Reading.FINAL), polled(entries, _ -> true)));
    }

    private void addSend(Write write, List<Entry> found, Result result) {
        Set<Excuse.Kind> excuses = facts.excuses(write);
        // A producer may repeat a record after a failover, and the scheduler if the note of its delivery is lost.
        boolean isPlaced = facts.isDurable(write) && write.hasOffset();
        boolean mayRepeat = isPlaced ? excuses.contains(Excuse.Kind.FAILOVER) : !excuses.isEmpty();
        // A second delivery may go to a partition that was added meanwhile.
        found.stream()
                .limit(mayRepeat && !isPlaced && !write.isRow() ? 1 : found.size())
                .forEach(entry -> read(entry.partition()).add(entry));
        TopicPartition partition = write.partition() != Write.UNKNOWN_PARTITION
                ? write.topicPartition()
                : new TopicPartition(
                        write.topic(),
                        found.isEmpty() ? 0 : found.getFirst().partition().partition());
        read.putIfAbsent(partition, new ArrayList<>());
        long session = write.is(Write.Kind.SCHEDULED)
                ? -write.number()
                : write.origin().session();
        long key = write.isRow() ? rowKeys.computeIfAbsent(write.key(), _ -> write.number()) : Call.Send.NO_KEY;
        // Compaction may have hidden the repetition of a row.
        boolean isIdempotent = !mayRepeat || (found.size() <= 1 && !write.isRow());
        add(
                PRODUCER,
                new Call.Send(partition, session, write.number(), write.number(), key, Call.Acks.ALL, isIdempotent),
                result);
    }

    private void addTransactions(boolean areWhole) {
        List<Write> judged = facts.writes().stream()
                .filter(write -> write.isAborted()
                        || (areWhole
                                && write.is(Write.Kind.PLAIN)
                                && write.origin().transaction() > 0
                                && facts.excuses(write).isEmpty()))
                .toList();
        judged.stream()
                .collect(Collectors.groupingBy(Write::origin))
                .forEach((origin, writes) -> add(
                        PRODUCER,
                        new Call.EndTransaction(
                                origin.client(),
                                writes.stream().noneMatch(Write::isAborted),
                                writes.stream().map(Write::number).toList(),
                                List.of()),
                        POSSIBLE));
        Set<Long> numbers = judged.stream().map(Write::number).collect(Collectors.toSet());
        read.forEach((partition, entries) -> add(
                CONSUMER,
                new Call.PollCommitted(partition, 0, true),
                polled(entries, entry -> numbers.contains(entry.number()))));
    }

    /** Adds all that a group has received in any cluster, as one poll. */
    private void addGroup(Round.Group group) {
        long position = Math.max(group.start(), group.reached());
        Records received = records(
                read(group.partition()),
                entry -> entry.offset() < position && facts.hasReceived(group.name(), entry.number()));
        add(
                ++clients,
                new Call.Poll(group.partition(), 0, Call.Reading.SOUGHT),
                new Answer.Polled(-1, -1, -1, position, received));
    }

    private void addQueue(String topic, String group) {
        read.forEach((partition, entries) -> {
            if (partition.topic().equals(topic)) {
                add(
                        CONSUMER,
                        new Call.Take(group, partition),
                        new Answer.Taken(
                                -1, records(entries, entry -> facts.hasReceived(group, entry.number())), List.of()));
            }
        });
    }

    /** Adds each input of an application as often as it has an output. An input includes the unchecked offsets before it. */
    private void addApplication(LogContent log, Fact.Position last) {
        TopicPartition partition = last.partition();
        long position = last.offset();
        Set<Excuse.Kind> excuses = facts.excuses(partition.topic(), 0);
        if (excuses.contains(Excuse.Kind.DELETED)) {
            return;
        }
        String group = last.group();
        Map<Long, List<Entry>> found = log.byNumber();
        List<Consumed> consumed = new ArrayList<>();
        long next = 0;
        for (Entry input : log.entries(partition).toList()) {
            Optional<Write> write = facts.write(input.number()).filter(facts::isDurable);
            if (write.isPresent()) {
                int outputs = found.getOrDefault(-input.number(), List.of()).size();
                boolean mayRepeat = excuses.contains(Excuse.Kind.FAILOVER)
                        || facts.excuses(
                                        Excuse.groupOf(partition.topic()),
                                        write.get().sentMs())
                                .contains(Excuse.Kind.OFFSETS_EXPIRED);
                boolean isPassed = input.offset() < position;
                consumed.addAll(Collections.nCopies(
                        mayRepeat ? Math.min(outputs, isPassed ? 1 : 0) : outputs,
                        new Consumed(group, partition, isPassed ? next : input.offset(), input.offset() + 1)));
                next = isPassed ? input.offset() + 1 : next;
            }
        }
        consumed.addFirst(new Consumed(group, partition, next, position));
        add(CONSUMER, new Call.EndTransaction(group, true, List.of(), consumed), new Answer.Done());
        history.add(new Event.Noted(timeNs, last));
    }

    private List<Entry> read(TopicPartition partition) {
        return read.computeIfAbsent(partition, _ -> new ArrayList<>());
    }

    private static Records records(List<Entry> entries, Predicate<Entry> selected) {
        return LogContent.records(entries.stream().filter(selected).toList());
    }

    private static Answer polled(List<Entry> entries, Predicate<Entry> selected) {
        return new Answer.Polled(
                -1, -1, -1, entries.stream().mapToLong(Entry::offset).max().orElse(-1) + 1, records(entries, selected));
    }

    private void add(int client, Call call, Answer answer) {
        add(client, call, new Result.Ok(answer));
    }

    private void add(int client, Call call, Result result) {
        history.add(new Event.Invocation(timeNs, ++operations, client, call));
        history.add(new Event.Completion(timeNs, operations, result));
    }
}
