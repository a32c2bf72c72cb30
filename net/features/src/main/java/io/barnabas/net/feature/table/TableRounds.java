package io.barnabas.net.feature.table;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.TableMessages.Condition;
import io.barnabas.net.admin.message.TableMessages.Totals;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders a round after another for the topics whose partition 0 this node leads. Two nodes may do so for one topic at the same
 * time, since only one of their commits succeeds.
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
    private final Map<UUID, Progress> tables = new ConcurrentHashMap<>();
    private volatile @Nullable ConverterProcess converter;
    private volatile boolean isBusy;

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
                    catchUp.trend());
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
    static List<TopicInfo> appending(MetadataImage image) {
        return TableSetup.url(image).isEmpty()
                ? List.of()
                : image.topics().values().stream()
                        .filter(topic -> TableSetup.isAppending(topic.configs()))
                        .toList();
    }

    /** Returns the id of the node that converts a topic; negative while there is none. */
    static int converterOf(BrokerView broker, TopicInfo topic) {
        return broker.leaderOf(topic.id(), 0).leader();
    }

    private void step() throws InterruptedException {
        isBusy = false;
        Map<UUID, TopicInfo> led = appending(broker.image()).stream()
                .filter(topic -> converterOf(broker, topic) == broker.nodeId())
                .collect(Collectors.toMap(TopicInfo::id, topic -> topic));
        tables.keySet().retainAll(led.keySet());
        led.forEach((id, topic) -> tables.computeIfAbsent(id, _ -> new Progress(topic.name())));
        if (led.isEmpty()) {
            stopConverter();
        }
        Optional<Map.Entry<UUID, Progress>> due = tables.entrySet().stream()
                .min(Comparator.comparingLong(table -> table.getValue().dueAt()))
                .filter(table -> table.getValue().dueAt() <= ClusterClock.elapsedMs());
        if (due.isPresent()) {
            long begunAt = ClusterClock.elapsedMs();
            long begunMs = broker.nowMs();
            Outcome outcome = round(Objects.requireNonNull(led.get(due.get().getKey())), begunAt);
            long intervalMs = DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(
                    broker.nodeSettings().inForce());
            // Starting a converter again and again would take the node's processors.
            long maxPauseMs =
                    outcome.totals() == null ? MAX_PAUSE_MS : Math.clamp(intervalMs / 2, MIN_PAUSE_MS, MAX_PAUSE_MS);
            due.get().getValue().update(outcome, begunAt, begunMs, maxPauseMs);
            isBusy = true;
        }
    }

    private Outcome round(TopicInfo topic, long begunAt) throws InterruptedException {
        try {
            TableWork order = orders.round(topic);
            ConverterProcess process = converter;
            if (process == null || !process.isAlive()) {
                stopConverter();
                process = new ConverterProcess(ConverterCommand.of(1));
                converter = process;
            }
            try {
                return process.call(
                        order,
                        orders.questionsOf(order),
                        () -> ClusterClock.elapsedMs() - begunAt < MAX_ROUND.toMillis());
            } catch (IOException e) {
                LOG.info("the round for topic {} has failed: {}", topic.name(), e.getMessage());
                stopConverter();
                throw e;
            }
        } catch (IOException e) {
            return Outcome.failed(Causes.message(e));
        }
    }

    List<Condition> conditions() {
        return tables.values().stream().map(Progress::condition).toList();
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
