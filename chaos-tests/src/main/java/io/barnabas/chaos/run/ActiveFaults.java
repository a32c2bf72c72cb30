package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.net.common.text.Causes;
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

/** Finds the victims of a scenario's faults, keeps them until they are healed, and records both in the journal. For one thread. */
final class ActiveFaults {

    private final ChaosCluster cluster;
    private final Recorder recorder;
    private final Victims victims;
    private final Nemesis nemesis;
    private final Map<Long, Active> active = new LinkedHashMap<>();

    /** The active faults that could not be healed on time. */
    private final Set<Long> overdue = new LinkedHashSet<>();

    ActiveFaults(ChaosCluster cluster, Recorder recorder, Victims victims, Nemesis nemesis) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.victims = victims;
        this.nemesis = nemesis;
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
            active.put(number, new Active(recorded, nodes, process, nemesis.inject(fault, List.copyOf(nodes), peers)));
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
            case Fault.Kill _, Fault.Stop _, Fault.StopInTurn _, Fault.Freeze _, Fault.ChangeRelease _ -> true;
            case Fault.DiskFull _, Fault.OfDevices _, Fault.DestroysReplicas _ -> true;
            case Fault.KillUploader _, Fault.FreezeUploader _, Fault.KillWithoutBucket _ -> true;
            case Fault.OfLinks _, Fault.WrongClock _, Fault.FloodWithoutBucket _ -> false;
            case Fault.KillConverters _, Fault.FreezeConverters _ -> false;
            case Fault.Drain _, Fault.TransferMetadata _, Fault.Reassign _, Fault.OfBalancer _ -> false;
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

    private Set<Integer> others(Set<Integer> ids) {
        Set<Integer> others = cluster.members();
        others.removeAll(ids);
        return others;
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
