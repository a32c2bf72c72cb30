package io.barnabas.chaos.run.standby;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.history.LagSample;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.plan.RoundPlan;
import io.barnabas.chaos.run.Commentary;
import io.barnabas.chaos.run.LinkOperator;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.GroupReader;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Executes one round after the other. A round begins and ends with working clients on the source, and a standby that
 * has caught up. Its steps throw {@link IllegalStateException} when the clusters do not get there. For one thread.
 */
final class Rounds {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Duration POLL = Duration.ofMillis(100);

    private final ClusterPair pair;
    private final Commentary commentary;
    private final long seed;
    private final FactRecorder recorder;
    private RoundSite source;
    private RoundSite standby;
    private @Nullable RoundClients clients;
    private @Nullable LagSampler sampler;

    /** The offsets of each group that the standby is known to have. */
    private Map<String, Map<TopicPartition, Long>> floors = Map.of();

    private Duration lastFailover = Duration.ZERO;

    Rounds(
            ClusterPair pair,
            RoundSite source,
            RoundSite standby,
            Commentary commentary,
            long seed,
            FactRecorder recorder) {
        this.recorder = recorder;
        this.pair = pair;
        this.source = source;
        this.standby = standby;
        this.commentary = commentary;
        this.seed = seed;
    }

    /** Creates the topics and the link, and starts the clients. */
    void prepare() throws InterruptedException {
        source.create(RoundClients.TOPICS);
        link().create("", Terminal.Wait.NEVER).succeeded();
        clients = startClients(1);
        awaitClients();
        floors = offsets(source);
        awaitRecords();
        awaitFloors();
    }

    /** Runs a round, and records its logs. */
    Round run(RoundPlan plan, long lagToleranceMs) throws InterruptedException {
        boolean drained = plan.kind() == RoundPlan.Kind.DRAIN;
        commentary.say("round " + plan.number() + ", from " + source.name() + " to " + standby.name() + ": "
                + plan.kind().text()
                + (plan.kind().cutsLine() && !pair.hasLine() ? " (the network cannot be cut here)" : ""));
        long fault =
                recorder.recorder().faultBegins("round", List.of(plan.kind().text()));
        List<LagSample> lag = endSource(plan);

        long begun = System.nanoTime();
        Map<TopicPartition, Long> forks = failOver(drained);
        lastFailover = Duration.ofNanos(System.nanoTime() - begun);
        commentary.say("    the failover took " + lastFailover.toMillis() + " ms");
        clients().abandon();
        long lastWrite = recorder.nextNumber();
        LinkOperator ended = link();
        RoundSite old = source;
        source = standby;
        standby = old;
        pair.setCut(false);
        old.cluster().members().forEach(old.machines()::start);
        source.machines().noteEnds();

        Map<TopicPartition, Long> ends = source.ends(RoundClients.CONSUMED);
        Map<String, Map<TopicPartition, Long>> starts = offsets(source);
        clients = startClients(plan.number() + 1);
        source.cluster().startMembers(commentary::say);
        old.cluster().startMembers(commentary::say);
        commentary.say("    " + old.name() + " serves");
        ended.reverse(" --timeout " + TIMEOUT.toSeconds() + "s", Terminal.Wait.NEVER)
                .succeeded();
        recorder.recorder().faultEnds(fault);
        commentary.say("    " + old.name() + " follows " + source.name());

        awaitClients();
        List<Round.Group> groups = groups(starts, ends);
        floors = offsets(source);
        Map<TopicPartition, Long> common = awaitRecords();
        source.read(LogContent.Role.PRIMARY, common, recorder);
        old.read(LogContent.Role.STANDBY, common, recorder);
        old.readSaved(recorder);
        awaitFloors();
        return new Round(plan.number(), drained, lastWrite, forks, groups, lag, lagToleranceMs);
    }

    /** Injects the faults. Returns the lag meanwhile. */
    private List<LagSample> endSource(RoundPlan plan) throws InterruptedException {
        LagSampler lag = sampler();
        Thread.sleep(plan.calm());
        lag.noteFault();
        pair.setCut(plan.kind().cutsLine());
        ChaosCluster hit = standby.cluster();
        Optional<Runnable> restart = plan.ofStandby(hit.members().size()).map(standby.nemesis()::inject);
        // A majority fails over without the node. A single node has to come back first.
        restart.filter(_ -> hit.members().size() == 1).ifPresent(Runnable::run);
        Thread.sleep(plan.troubled());
        if (plan.kind() == RoundPlan.Kind.DRAIN) {
            floors = offsets(source);
            pair.setCut(false);
        }
        plan.ofSource().ifPresent(source.nemesis()::inject);
        if (hit.members().size() == 1) {
            hit.startMembers(commentary::say);
        }
        sampler = null;
        return lag.stop();
    }

    /** Fails over, and returns the ends that the command reports. */
    private Map<TopicPartition, Long> failOver(boolean drains) throws InterruptedException {
        Terminal.Result result =
                drains ? link().drain(TIMEOUT, Terminal.Wait.NEVER) : link().failOver(Terminal.Wait.NEVER);
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (JsonNode one : result.succeeded().requiredJson().required("partitions")) {
            if (!one.required("end").isNull()) {
                TopicPartition partition = new TopicPartition(
                        one.required("topic").asText(),
                        one.required("partition").asInt());
                ends.put(partition, one.required("end").asLong());
            }
        }
        return ends;
    }

    private LinkOperator link() {
        return new LinkOperator(source, standby);
    }

    private RoundClients startClients(int round) {
        return new RoundClients(source.kafka(), recorder, seed + round);
    }

    private void awaitClients() throws InterruptedException {
        List<String> failures = clients().awaitFirstProgress();
        if (!failures.isEmpty()) {
            throw new IllegalStateException("in " + source.name() + ", " + String.join("; ", failures));
        }
    }

    /** Waits until the standby has the records that the source has now, and returns their ends. */
    private Map<TopicPartition, Long> awaitRecords() throws InterruptedException {
        Map<TopicPartition, Long> ends = source.ends(RoundClients.PARTITIONS);
        await(standby.name() + " has the records up to " + ends, () -> reaches(standby.ends(ends.keySet()), ends));
        sampler();
        return ends;
    }

    private void awaitFloors() throws InterruptedException {
        await(
                standby.name() + " has the groups' offsets " + floors,
                () -> floors.entrySet().stream()
                        .allMatch(floor -> reaches(standby.offsets(floor.getKey()), floor.getValue())));
    }

    /**
     * Waits for a condition, whose requests may fail for a while.
     *
     * @param what the condition, as a clause that follows "waiting until"
     */
    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        Optional<String> obstacle =
                Waits.INTERRUPTIBLE.poll(TIMEOUT, POLL, () -> obstacle(condition), Optional::isEmpty);
        if (obstacle.isPresent()) {
            throw new IllegalStateException(
                    "timed out after " + TIMEOUT.toSeconds() + " s waiting until " + what + ": " + obstacle.get());
        }
    }

    private static Optional<String> obstacle(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean() ? Optional.empty() : Optional.of("that is not so yet");
        } catch (IllegalStateException e) {
            return Optional.of(Causes.message(e));
        }
    }

    private static boolean reaches(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> wanted) {
        return wanted.entrySet().stream().allMatch(one -> offsets.getOrDefault(one.getKey(), -1L) >= one.getValue());
    }

    private static Map<String, Map<TopicPartition, Long>> offsets(RoundSite site) {
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        RoundClients.GROUPS.forEach(group -> offsets.put(group, site.offsets(group)));
        return offsets;
    }

    private List<Round.Group> groups(Map<String, Map<TopicPartition, Long>> starts, Map<TopicPartition, Long> ends) {
        List<Round.Group> groups = new ArrayList<>();
        for (GroupReader.Group group : clients().groups()) {
            for (TopicPartition partition : RoundClients.CONSUMED) {
                groups.add(new Round.Group(
                        group.name(),
                        partition,
                        floors.getOrDefault(group.name(), Map.of()).getOrDefault(partition, 0L),
                        starts.getOrDefault(group.name(), Map.of()).getOrDefault(partition, -1L),
                        ends.getOrDefault(partition, 0L),
                        group.reached(partition)));
            }
        }
        return groups;
    }

    private RoundClients clients() {
        return Objects.requireNonNull(clients);
    }

    /** Returns the sampler of the present standby, and starts it if necessary. */
    private LagSampler sampler() {
        if (sampler == null) {
            sampler = new LagSampler(standby, link(), recorder::nowMs);
        }
        return sampler;
    }

    Duration lastFailover() {
        return lastFailover;
    }

    /** Ends the clients, if they still run. */
    void stop() throws InterruptedException {
        if (sampler != null) {
            sampler.stop();
        }
        if (clients != null) {
            clients.abandon();
        }
    }
}
