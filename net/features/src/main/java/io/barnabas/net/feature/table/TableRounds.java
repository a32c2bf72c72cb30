package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.admin.message.TableMessages.Condition;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders a round after another for the topics whose partition 0 this node leads. Two nodes may do so for one topic at the same
 * time, since only one of their commits succeeds. The erasures of a topic have rounds of their own, also when it has no table any more.
 */
final class TableRounds {
    private static final Logger LOG = LoggerFactory.getLogger(TableRounds.class);

    /** A round ends after seconds, unless the stores are slow. */
    private static final Duration MAX_ROUND = Duration.ofMinutes(20);

    private static final long MIN_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 30_000;

    /** A problem is logged when it has lasted for this time. Changes of leader and restarts cause shorter ones. */
    static final long LASTING_MS = 60_000;

    private final BrokerView broker;
    private final ConverterOrders orders;
    private final Map<Subject, Progress> tables = new ConcurrentHashMap<>();
    private volatile @Nullable ConverterProcess converter;
    private volatile boolean isBusy;

    /** What a round is for. */
    private sealed interface Subject {
        String topic();
    }

    private record Converted(String topic, UUID topicId) implements Subject {}

    /** @param keys those of the erasures in the metadata */
    private record Erased(String topic, Set<String> keys) implements Subject {}

    /** What this node knows of one table. The times that end in {@code At} are those of {@link ClusterClock#elapsedMs}. */
    private static final class Progress {
        private final String topic;
        private final CatchUp catchUp = new CatchUp();
        private long dueAt = ClusterClock.elapsedMs();
        private long completeAt = dueAt;
        private long problemAt;
        private long completeMs;
        private long pauseMs = MIN_PAUSE_MS;
        private boolean isLogged;
        private String problem = "";
        private Totals totals = Totals.NONE;
        private long lastGapMs;
        private List<String> notices = List.of();

        Progress(String topic) {
            this.topic = topic;
        }

        synchronized long dueAt() {
            return dueAt;
        }

        /** The pause grows from round to round, so a new table gets its first rows soon, and a failing one backs off. */
        synchronized void update(Outcome outcome, long begunAt, long begunMs, long maxPauseMs) {
            long now = ClusterClock.elapsedMs();
            if (problem.isEmpty() != outcome.problem().isEmpty()) {
                pauseMs = MIN_PAUSE_MS;
            }
            dueAt = outcome.hasMore() ? now : now + Math.min(pauseMs, maxPauseMs);
            pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
            problemAt = problem.isEmpty() ? now : problemAt;
            problem = outcome.problem();
            if (outcome.isComplete()) {
                completeAt = begunAt;
                completeMs = begunMs;
            }
            if (outcome.totals() != null) {
                catchUp.observe(now, outcome.offsetsLeft());
                totals = outcome.totals();
                lastGapMs = outcome.lastGapMs();
                notices = outcome.notices().stream()
                        .sorted()
                        .map(notice -> notice.text(topic))
                        .toList();
            }
            if (problem.isEmpty() && isLogged) {
                LOG.info("the table of topic {} works again", topic);
                isLogged = false;
            } else if (!problem.isEmpty() && !isLogged && now - problemAt >= LASTING_MS) {
                LOG.warn("the table of topic {} has a problem: {}", topic, problem);
                isLogged = true;
            }
        }

        synchronized Condition condition() {
            long now = ClusterClock.elapsedMs();
            return new Condition(
                    topic,
                    problem,
                    problem.isEmpty() ? 0 : now - problemAt,
                    completeMs,
                    now - completeAt,
                    totals,
                    lastGapMs,
                    catchUp.trend(),
                    notices);
        }
    }

    TableRounds(BrokerView broker, ConverterOrders orders) {
        this.broker = broker;
        this.orders = orders;
    }

    Task task() {
        return new Task("converting topics to tables", () -> Duration.ofMillis(isBusy ? 0 : MIN_PAUSE_MS), this::step)
                .hangsAfter(MAX_ROUND.plusMinutes(2));
    }

    /** Returns the topics that have a table, on whichever node. */
    static List<TopicInfo> converted(MetadataImage image) {
        return TableSetup.url(image).isEmpty()
                ? List.of()
                : image.topics().values().stream()
                        .filter(topic -> TableSetup.isConverted(topic.configs()))
                        .toList();
    }

    /** Returns the id of the node that converts a topic; negative while there is none. */
    static int converterOf(BrokerView broker, TopicInfo topic) {
        return broker.leaderOf(topic.id(), 0).leader();
    }

    /** Returns the id of the node that carries out a topic's erasures. It takes turns with the conversion, if there is one. */
    static int eraserOf(BrokerView broker, String topic) {
        return broker.image()
                .topic(topic)
                .map(found -> converterOf(broker, found))
                .filter(id -> id >= 0)
                .orElseGet(broker::quorumLeaderId);
    }

    private Set<Subject> subjects() {
        MetadataImage image = broker.image();
        Set<Subject> subjects = new HashSet<>();
        converted(image).stream()
                .filter(topic -> converterOf(broker, topic) == broker.nodeId())
                .forEach(topic -> subjects.add(new Converted(topic.name(), topic.id())));
        TableSetup.erasures(image).entrySet().stream()
                .filter(erasure -> eraserOf(broker, erasure.getValue()) == broker.nodeId())
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toSet())))
                .forEach((topic, keys) -> subjects.add(new Erased(topic, keys)));
        return subjects;
    }

    private void step() throws InterruptedException {
        isBusy = false;
        Set<Subject> led = subjects();
        tables.keySet().retainAll(led);
        led.forEach(subject -> tables.computeIfAbsent(subject, _ -> new Progress(subject.topic())));
        if (led.isEmpty()) {
            stopConverter();
        }
        Optional<Map.Entry<Subject, Progress>> due = tables.entrySet().stream()
                .min(Comparator.comparingLong(table -> table.getValue().dueAt()))
                .filter(table -> table.getValue().dueAt() <= ClusterClock.elapsedMs());
        if (due.isPresent()) {
            long begunAt = ClusterClock.elapsedMs();
            long begunMs = broker.nowMs();
            Outcome outcome = round(due.get().getKey(), begunAt);
            long intervalMs = DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(
                    broker.nodeSettings().inForce());
            // Starting a converter again and again would take the node's processors.
            long maxPauseMs =
                    outcome.totals() == null ? MAX_PAUSE_MS : Math.clamp(intervalMs / 2, MIN_PAUSE_MS, MAX_PAUSE_MS);
            due.get().getValue().update(outcome, begunAt, begunMs, maxPauseMs);
            isBusy = true;
        }
    }

    private Outcome round(Subject subject, long begunAt) throws InterruptedException {
        try {
            if (!(subject instanceof Erased(String topic, Set<String> keys))) {
                TopicInfo info = broker.image()
                        .topic(subject.topic())
                        .orElseThrow(() -> new IOException("the topic was deleted"));
                return call(orders.round(info), begunAt);
            }
            orders.requireOwner(false);
            Outcome outcome = call(orders.of(broker.image(), topic, new ConverterMessages.Erase()), begunAt);
            if (outcome.isComplete()) {
                orders.store(Map.of(), List.copyOf(keys));
                LOG.info("no file of the tables of topic {} has an erased row any more", topic);
            }
            return outcome;
        } catch (IOException e) {
            return Outcome.failed(Causes.message(e));
        }
    }

    private Outcome call(TableWork order, long begunAt) throws IOException, InterruptedException {
        ConverterProcess process = converter;
        if (process == null || !process.isAlive()) {
            stopConverter();
            process = new ConverterProcess(ConverterCommand.of(1));
            converter = process;
        }
        try {
            return process.call(
                    order, orders.questionsOf(order), () -> ClusterClock.elapsedMs() - begunAt < MAX_ROUND.toMillis());
        } catch (IOException e) {
            LOG.info("the round for topic {} has failed: {}", order.topic().name(), e.getMessage());
            stopConverter();
            throw e;
        }
    }

    TableMessages.Conditions conditions() {
        return new TableMessages.Conditions(conditions(Converted.class), conditions(Erased.class));
    }

    private List<Condition> conditions(Class<? extends Subject> kind) {
        return tables.entrySet().stream()
                .filter(one -> kind.isInstance(one.getKey()))
                .map(one -> one.getValue().condition())
                .toList();
    }

    boolean hasConverter() {
        return converter != null;
    }

    void stopConverter() {
        ConverterProcess process = converter;
        converter = null;
        if (process != null) {
            process.close();
        }
    }
}
