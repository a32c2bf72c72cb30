package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import io.barnabas.net.common.text.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Injects faults and heals them, and records both in the journal. For one thread. */
final class Nemesis {

    private static final Duration STOPPING = Duration.ofSeconds(30);

    private final ChaosCluster cluster;
    private final Recorder recorder;
    private final Victims victims;
    private final Moves moves;
    private final Optional<BucketTrial> bucket;
    private final Optional<BalanceTrial> balance;
    private final Map<Long, Active> active = new LinkedHashMap<>();

    /** The active faults that could not be healed on time. */
    private final Set<Long> overdue = new LinkedHashSet<>();

    Nemesis(
            ChaosCluster cluster,
            Recorder recorder,
            Victims victims,
            Moves moves,
            Optional<BucketTrial> bucket,
            Optional<BalanceTrial> balance) {
        this.balance = balance;
        this.bucket = bucket;
        this.cluster = cluster;
        this.recorder = recorder;
        this.victims = victims;
        this.moves = moves;
    }

    /**
     * An active fault.
     *
     * @param recorded its number in the journal
     * @param process whether it affects the nodes' processes or disks
     */
    private record Active(long recorded, Set<Integer> nodes, boolean process, Runnable healing) {}

    /**
     * The result of an attempt to inject a fault.
     *
     * @param description what was done, or why nothing was
     */
    record Attempt(boolean isInjected, String description) {}

    /**
     * Injects a fault.
     *
     * @param number its number in the plan
     */
    Attempt begin(long number, Fault fault) {
        boolean process = endangers(fault);
        Victims.Found found = victims.find(fault.victim(), process ? unwell() : Set.of());
        if (found.nodes().isEmpty()) {
            return new Attempt(false, "no " + fault.kind() + ": " + found.why());
        }
        Set<Integer> nodes = new TreeSet<>(found.nodes());
        List<String> targets = new ArrayList<>();
        nodes.forEach(node -> targets.add("node " + node));
        if (!found.why().isEmpty()) {
            targets.add(found.why());
        }
        List<String> details = details(fault);
        Set<Integer> peers = others(nodes);
        if (fault instanceof Fault.Partial partial) {
            Victims.Found peer = victims.find(partial.peers(), nodes);
            peers.retainAll(peer.nodes());
            targets.add(partial.direction().name().toLowerCase(Locale.ROOT).replace('_', ' ')
                    + (peers.size() > 1
                            ? " all others"
                            : " node " + peer.nodes().getFirst()));
            if (partial.peers() instanceof Victim.MetadataLeader) {
                targets.add(peer.why());
            }
        }
        targets.addAll(details);
        String description = fault.kind() + " of " + String.join(", ", targets);
        // The fault is recorded before it is injected, so that none of its effects precedes it in the journal.
        long recorded = recorder.faultBegins(fault.kind(), targets);
        try {
            active.put(number, new Active(recorded, nodes, process, cause(recorded, fault, nodes, peers)));
        } catch (HostCommandException e) {
            // An admin command may fail while the cluster is degraded. The fault then counts as not injected.
            recorder.faultEnds(recorded);
            return new Attempt(false, description + " could not be injected: " + e.getMessage());
        }
        return new Attempt(true, description);
    }

    /** Returns whether a fault affects a node's process or disk. A node has at most one such fault at a time. */
    private static boolean endangers(Fault fault) {
        return switch (fault) {
            case Fault.Kill f -> true;
            case Fault.Stop f -> true;
            case Fault.Freeze f -> true;
            case Fault.DiskFull f -> true;
            case Fault.PowerLoss f -> true;
            case Fault.DiskErrors f -> true;
            case Fault.DiskStalls f -> true;
            case Fault.Replace f -> true;
            case Fault.ReplaceDisk f -> true;
            case Fault.LoseFiles f -> true;
            case Fault.LoseJournal f -> true;
            case Fault.ChangeRelease f -> true;
            case Fault.KillUploader f -> true;
            case Fault.FreezeUploader f -> true;
            case Fault.KillWithoutBucket f -> true;
            default -> false;
        };
    }

    private static List<String> details(Fault fault) {
        return switch (fault) {
            case Fault.Lossy lossy -> List.of("one packet in " + lossy.oneIn());
            case Fault.Slow slow -> List.of(slow.kilobitsPerSecond() + " kbit/s");
            case Fault.Partial partial -> List.of(partial.condition().words());
            case Fault.Delay delay ->
                List.of("round trip " + delay.roundTrip().toMillis() + " ms", delay.lossPercent() + " % loss");
            case Fault.Flap flap -> List.of("every " + flap.period().toMillis() + " ms");
            case Fault.DiskStalls stalls -> List.of("every " + stalls.period().toMillis() + " ms");
            case Fault.ChangeRelease change -> List.of(change.back() ? "to the earlier release" : "to this release");
            case Fault.WrongClock clock ->
                List.of(Math.abs(clock.hours())
                        + (clock.hours() > 0 ? " h ahead" : " h behind")
                        + (clock.restarts() ? " from a restart" : ""));
            case Fault.KillUploader kill -> List.of(kill.manifest() ? "at a manifest" : "at a segment");
            case Fault.FreezeUploader freeze -> List.of(freeze.manifest() ? "at a manifest" : "at a segment");
            default -> List.of();
        };
    }

    /** Returns the nodes with an active fault of their process or disk. */
    Set<Integer> unwell() {
        return active.values().stream()
                .filter(Active::process)
                .flatMap(one -> one.nodes().stream())
                .collect(Collectors.toSet());
    }

    /** @param others the nodes at the other ends of the affected links */
    private Runnable cause(long recorded, Fault fault, Set<Integer> ids, Set<Integer> others) {
        List<ChaosNode> nodes = ids.stream().map(cluster::node).toList();
        int first = ids.iterator().next();
        return switch (fault) {
            case Fault.Kill kill -> {
                // In parallel, so that no node notices the end of another.
                nodes.parallelStream().forEach(ChaosNode::kill);
                yield () -> nodes.forEach(ChaosNode::start);
            }
            case Fault.Stop stop -> {
                nodes.forEach(ChaosNode::terminate);
                yield () -> nodes.forEach(node -> {
                    node.awaitEnd(STOPPING);
                    node.start();
                });
            }
            case Fault.Freeze freeze -> {
                nodes.forEach(ChaosNode::freeze);
                yield () -> nodes.forEach(ChaosNode::thaw);
            }
            case Fault.Isolate isolate -> links(recorded, Link.between(ids, others), new LinkCondition.Cut());
            case Fault.CutPair pair -> {
                int other = List.copyOf(others).get(pair.draw() % others.size());
                yield links(recorded, Link.between(ids, Set.of(other)), new LinkCondition.Cut());
            }
            case Fault.Mute mute -> links(recorded, Link.from(ids, others), new LinkCondition.Cut());
            case Fault.Deafen deafen -> links(recorded, Link.from(others, ids), new LinkCondition.Cut());
            case Fault.Bridge bridge -> {
                List<Integer> order = List.copyOf(others);
                Set<Integer> left = Set.copyOf(order.subList(0, order.size() / 2));
                Set<Integer> right = Set.copyOf(order.subList(order.size() / 2, order.size()));
                yield links(recorded, Link.between(left, right), new LinkCondition.Cut());
            }
            case Fault.Lossy lossy ->
                links(recorded, Link.between(ids, others), new LinkCondition.Lossy(lossy.oneIn()));
            case Fault.Slow slow ->
                links(recorded, Link.between(ids, others), new LinkCondition.Slow(slow.kilobitsPerSecond()));
            case Fault.Partial partial -> links(recorded, partial.direction().links(ids, others), partial.condition());
            case Fault.Delay delay -> {
                cluster.links().setDelay(Optional.of(new Delay(delay.roundTrip(), delay.lossPercent())));
                yield () -> cluster.links().setDelay(Optional.empty());
            }
            case Fault.Flap flap -> {
                Set<Link> links = Link.between(ids, others);
                yield new Alternation(
                        () -> cluster.links().impose(recorded, links, new LinkCondition.Cut()),
                        () -> cluster.links().lift(recorded),
                        flap.period())::end;
            }
            case Fault.DiskFull full -> {
                nodes.forEach(ChaosNode::fillDisk);
                yield () -> nodes.forEach(node -> {
                    node.freeDisk();
                    if (node.hasFailedSinceFill()) {
                        node.terminate();
                        node.awaitEnd(STOPPING);
                        node.start();
                    }
                });
            }
            case Fault.PowerLoss loss -> {
                nodes.parallelStream().forEach(node -> node.losePower(loss.draw()));
                yield () -> nodes.parallelStream().forEach(node -> node.regainPower(loss.draw()));
            }
            case Fault.DiskErrors errors -> {
                nodes.forEach(ChaosNode::breakDisk);
                yield () -> nodes.forEach(ChaosNode::restore);
            }
            case Fault.DiskStalls stalls -> {
                ChaosNode node = nodes.getFirst();
                yield new Alternation(node::stallDisk, node::letDiskGoOn, stalls.period())::end;
            }
            case Fault.Replace replace -> moves.replace(first);
            case Fault.ReplaceDisk replace -> moves.replaceDisk(first);
            case Fault.LoseFiles lose -> moves.loseFiles(first, lose.draw());
            case Fault.LoseJournal lose -> moves.loseJournal(first, lose.draw());
            case Fault.ChangeRelease change -> {
                nodes.forEach(ChaosNode::terminate);
                yield () -> nodes.forEach(node -> {
                    node.awaitEnd(STOPPING);
                    cluster.start(node, change.back());
                });
            }
            case Fault.WrongClock wrong -> {
                cluster.clock(first).shift(Duration.ofHours(wrong.hours()));
                if (wrong.restarts()) {
                    nodes.getFirst().kill();
                    nodes.getFirst().start();
                }
                yield () -> cluster.clock(first).shift(Duration.ZERO);
            }
            case Fault.OfBucket ofBucket -> bucket.orElseThrow().cause(ofBucket, nodes.getFirst());
            case Fault.OfBalancer ofBalancer -> balance.orElseThrow().cause(ofBalancer, first);
            case Fault.Drain drain -> moves.drain(first);
            case Fault.TransferMetadata transfer -> moves.transferMetadata(first);
            case Fault.Reassign reassign -> moves.reassign(first, reassign.draw());
        };
    }

    private Set<Integer> others(Set<Integer> ids) {
        Set<Integer> others = cluster.members();
        others.removeAll(ids);
        return others;
    }

    private Runnable links(long recorded, Set<Link> links, LinkCondition condition) {
        cluster.links().impose(recorded, links, condition);
        return () -> cluster.links().lift(recorded);
    }

    /**
     * Heals a fault if it is active. One that cannot be healed now is left for {@link #healOverdue}.
     *
     * @param number its number in the plan
     * @return the error, if healing failed
     */
    Optional<String> heal(long number) {
        Active one = active.get(number);
        if (one == null) {
            return Optional.empty();
        }
        try {
            one.healing().run();
        } catch (HostCommandException e) {
            overdue.add(number);
            return Optional.of(Causes.message(e));
        }
        overdue.remove(number);
        active.remove(number);
        recorder.faultEnds(one.recorded());
        return Optional.empty();
    }

    /**
     * Tries again to heal the faults that could not be healed on time.
     *
     * @return whether none of them is left
     */
    boolean healOverdue() {
        List.copyOf(overdue).forEach(this::heal);
        return overdue.isEmpty();
    }

    /**
     * Heals all active faults, and restarts nodes that have exited for another reason.
     *
     * @return a message for each fault that could not be healed, and for each such node
     */
    List<String> healAll() {
        List<String> troubles = new ArrayList<>();
        for (long number : List.copyOf(active.keySet())) {
            heal(number).ifPresent(troubles::add);
        }
        troubles.addAll(startEnded());
        return troubles;
    }

    /** Returns whether a fault of the plan has begun and is not healed. */
    boolean isActive(long number) {
        return active.containsKey(number);
    }

    /** Returns whether all faults are healed. */
    boolean atRest() {
        return active.isEmpty();
    }

    /**
     * Restarts the nodes that have exited by themselves.
     *
     * @return a message for each of them
     */
    List<String> startEnded() {
        Set<Integer> unwell = unwell();
        List<String> troubles = new ArrayList<>();
        for (int id : cluster.members()) {
            ChaosNode node = cluster.node(id);
            if (!unwell.contains(id) && !node.isRunning()) {
                troubles.add("node " + node.id() + " exited unexpectedly; see " + node.log());
                node.start();
            }
        }
        return troubles;
    }
}
