package io.barnabas.chaos.rules.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The facts since the last checkpoint, and all records that were sent or received. For any thread. */
public final class Facts {

    private final NavigableMap<Long, Write> writes = new TreeMap<>();
    private final Map<String, Set<Long>> received = new HashMap<>();
    private final Map<Class<?>, List<Fact>> recent = new HashMap<>();
    private Optional<LogContent> earlierStandby = Optional.empty();
    private long lastEarlierWrite;

    public synchronized void add(Fact fact) {
        switch (fact) {
            case Write write -> writes.put(write.number(), write);
            case Fact.Received some ->
                received.computeIfAbsent(some.group(), _ -> new HashSet<>()).addAll(some.numbers());
            case Fact.Checkpoint _ -> {
                earlierStandby = log(LogContent.Role.STANDBY);
                lastEarlierWrite = first(Round.class).map(Round::lastWrite).orElse(0L);
                recent.clear();
            }
            default ->
                recent.computeIfAbsent(fact.getClass(), _ -> new ArrayList<>()).add(fact);
        }
    }

    public synchronized <T extends Fact> List<T> all(Class<T> type) {
        return recent.getOrDefault(type, List.of()).stream().map(type::cast).toList();
    }

    public <T extends Fact> Optional<T> first(Class<T> type) {
        return all(type).stream().findFirst();
    }

    public Optional<LogContent> log(LogContent.Role role) {
        return all(LogContent.class).stream().filter(log -> log.role() == role).findFirst();
    }

    /** Returns the numbers of the records in a log. */
    public Set<Long> numbers(LogContent.Role role) {
        return log(role).map(log -> log.byNumber().keySet()).orElse(Set.of());
    }

    /** Returns the records that the standby had at the last checkpoint. */
    public synchronized Optional<LogContent> earlierStandby() {
        return earlierStandby;
    }

    public synchronized Optional<Write> write(long number) {
        return Optional.ofNullable(writes.get(number));
    }

    public synchronized List<Write> writes() {
        return List.copyOf(writes.values());
    }

    /** Returns the records that were sent to the source of the present round. */
    public synchronized List<Write> writes(Round round) {
        return List.copyOf(
                writes.subMap(lastEarlierWrite, false, round.lastWrite(), true).values());
    }

    public List<Write> committed(Round round) {
        return writes(round).stream().filter(Write::isCommitted).toList();
    }

    public synchronized boolean hasReceived(String group, long number) {
        return received.getOrDefault(group, Set.of()).contains(number);
    }

    /** Returns the kinds of the excuses that cover a topic at a time. */
    public Set<Excuse.Kind> excuses(String topic, long atMs) {
        return all(Excuse.class).stream()
                .filter(excuse -> excuse.covers(topic, atMs))
                .map(Excuse::kind)
                .collect(Collectors.toSet());
    }

    public Set<Excuse.Kind> excuses(Write write) {
        return excuses(write.topic(), write.sentMs());
    }

    /** Whether a record may have expired, or been deleted with its topic. */
    public boolean mayBeGone(Write write) {
        return !Collections.disjoint(excuses(write), Set.of(Excuse.Kind.DELETED, Excuse.Kind.EXPIRED));
    }

    /** Whether a record is committed, and neither compaction, retention nor a deletion may have removed it. */
    public boolean isDurable(Write write) {
        return write.isCommitted() && !write.isRow() && !mayBeGone(write);
    }

    /** Returns the beginning of a message about these facts. */
    public String prefix() {
        return first(Round.class).map(round -> "round " + round.number() + ": ").orElse("");
    }
}
