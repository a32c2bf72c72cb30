package io.barnabas.chaos.run;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Injects each kind of {@link Fault} into one cluster, and knows how to heal it. For one thread. */
public final class Nemesis {

    private final Machines machines;
    private final ChaosCluster cluster;
    private final Commentary commentary;
    private final Optional<Moves> moves;
    private final Optional<BucketTrial> bucket;
    private final Optional<BalanceTrial> balance;

    /** Creates one for the faults of processes, disks, links and clocks. */
    public Nemesis(Machines machines, Commentary commentary) {
        this(machines, commentary, Optional.empty(), Optional.empty(), Optional.empty());
    }

    Nemesis(
            Machines machines,
            Commentary commentary,
            Optional<Moves> moves,
            Optional<BucketTrial> bucket,
            Optional<BalanceTrial> balance) {
        this.machines = machines;
        this.cluster = machines.cluster();
        this.commentary = commentary;
        this.moves = moves;
        this.bucket = bucket;
        this.balance = balance;
    }

    /** Injects a fault whose victims have no roles, and returns its healing. Nodes that join later count among all nodes. */
    public Runnable inject(Fault fault) {
        List<Integer> victims = named(fault.victim());
        Set<Integer> others =
                new TreeSet<>(named(fault instanceof Fault.Partial partial ? partial.peers() : new Victim.Everyone()));
        victims.forEach(others::remove);
        return inject(fault, victims, others);
    }

    private List<Integer> named(Victim victim) {
        return switch (victim) {
            case Victim.Nodes(List<Integer> ids) -> ids;
            case Victim.Everyone _ ->
                cluster.nodes().stream().map(ChaosNode::id).toList();
            default -> throw new IllegalArgumentException("only the cluster knows " + victim);
        };
    }

    /** @param others the nodes at the other ends of the affected links */
    Runnable inject(Fault fault, List<Integer> ids, Set<Integer> others) {
        List<ChaosNode> nodes = ids.stream().map(cluster::node).toList();
        int first = ids.getFirst();
        Runnable restart = () -> ids.forEach(machines::start);
        return switch (fault) {
            case Fault.Kill _ -> {
                machines.kill(ids);
                yield restart;
            }
            case Fault.Stop _ -> {
                machines.stop(ids);
                yield restart;
            }
            case Fault.StopInTurn stop -> {
                for (int id : ids) {
                    Waits.UNCHECKED.pause(id == first ? Duration.ZERO : stop.pause());
                    machines.stop(List.of(id));
                }
                yield restart;
            }
            case Fault.ChangeRelease change -> {
                machines.stop(ids);
                yield () -> nodes.forEach(node -> cluster.start(node, change.back()));
            }
            case Fault.Freeze _ -> {
                ids.forEach(machines::freeze);
                yield () -> ids.forEach(machines::thaw);
            }
            case Fault.KillConverters _ -> hitConverters(nodes, ChaosNode::killConverters);
            case Fault.FreezeConverters _ -> hitConverters(nodes, ChaosNode::freezeConverters);
            case Fault.OfLinks ofLinks -> ofLinks(ofLinks, Set.copyOf(ids), others);
            case Fault.OfDevices ofDevices -> ofDevices(ofDevices, ids, nodes);
            case Fault.DiskFull _ -> {
                ids.forEach(machines::fillDisk);
                yield () -> ids.forEach(this::freeDisk);
            }
            case Fault.WrongClock wrong -> {
                ids.forEach(id -> cluster.clock(id).shift(Duration.ofHours(wrong.hours())));
                if (wrong.restarts()) {
                    machines.kill(ids);
                    restart.run();
                }
                yield () -> ids.forEach(id -> cluster.clock(id).shift(Duration.ZERO));
            }
            case Fault.Replace _ -> moves.orElseThrow().replace(first);
            case Fault.ReplaceDisk _ -> moves.orElseThrow().replaceDisk(first);
            case Fault.LoseFiles lose -> moves.orElseThrow().loseFiles(first, lose.draw());
            case Fault.LoseJournal lose -> moves.orElseThrow().loseJournal(first, lose.draw());
            case Fault.Drain _ -> moves.orElseThrow().drain(first);
            case Fault.TransferMetadata _ -> moves.orElseThrow().transferMetadata(first);
            case Fault.Reassign reassign -> moves.orElseThrow().reassign(first, reassign.draw());
            case Fault.OfBucket ofBucket -> bucket.orElseThrow().cause(ofBucket, nodes.getFirst());
            case Fault.OfBalancer ofBalancer -> balance.orElseThrow().cause(ofBalancer, first);
        };
    }

    private Runnable hitConverters(List<ChaosNode> nodes, ToIntFunction<ChaosNode> hit) {
        commentary.say("  converters: " + nodes.stream().mapToInt(hit).sum());
        return () -> nodes.forEach(ChaosNode::thawConverters);
    }

    private void freeDisk(int id) {
        machines.freeDisk(id);
        if (cluster.node(id).hasFailedSinceFill()) {
            machines.stop(List.of(id));
            machines.start(id);
        }
    }

    private Runnable ofLinks(Fault.OfLinks fault, Set<Integer> ids, Set<Integer> others) {
        LinkCondition cut = new LinkCondition.Cut();
        Set<Link> all = Link.between(ids, others);
        List<Integer> order = List.copyOf(others);
        return switch (fault) {
            case Fault.Isolate _ -> machines.disconnect(ids, all, cut);
            case Fault.CutPair pair ->
                machines.disconnect(ids, Link.between(ids, Set.of(order.get(pair.draw() % order.size()))), cut);
            case Fault.Mute _ -> machines.disconnect(ids, Link.from(ids, others), cut);
            case Fault.Deafen _ -> machines.disconnect(ids, Link.from(others, ids), cut);
            case Fault.Bridge _ ->
                machines.disconnect(
                        ids,
                        Link.between(
                                Set.copyOf(order.subList(0, order.size() / 2)),
                                Set.copyOf(order.subList(order.size() / 2, order.size()))),
                        cut);
            case Fault.Lossy lossy -> machines.disconnect(ids, all, new LinkCondition.Lossy(lossy.oneIn()));
            case Fault.Slow slow -> machines.disconnect(ids, all, new LinkCondition.Slow(slow.kilobitsPerSecond()));
            case Fault.Partial partial ->
                machines.disconnect(ids, partial.direction().links(ids, others), partial.condition());
            case Fault.Delay delay -> {
                cluster.links().setDelay(Optional.of(new Delay(delay.roundTrip(), delay.lossPercent())));
                yield () -> cluster.links().setDelay(Optional.empty());
            }
            case Fault.Flap flap -> {
                long number = machines.nextLinkFault();
                yield new Alternation(
                        () -> cluster.links().impose(number, all, cut),
                        () -> cluster.links().lift(number),
                        flap.period())::end;
            }
        };
    }

    private Runnable ofDevices(Fault.OfDevices fault, List<Integer> ids, List<ChaosNode> nodes) {
        return switch (fault) {
            case Fault.PowerLoss loss -> {
                machines.kill(ids);
                nodes.parallelStream().forEach(node -> {
                    node.losePower(loss.draw());
                    node.reconnectDisk();
                });
                yield () -> nodes.parallelStream().forEach(node -> node.regainPower(loss.draw()));
            }
            case Fault.DiskErrors _ -> {
                nodes.forEach(ChaosNode::breakDisk);
                yield () -> nodes.forEach(ChaosNode::restore);
            }
            case Fault.DiskStalls stalls ->
                new Alternation(nodes.getFirst()::stallDisk, nodes.getFirst()::letDiskGoOn, stalls.period())::end;
            case Fault.DiskHangs _ -> {
                nodes.forEach(ChaosNode::stallDisk);
                yield () -> nodes.forEach(ChaosNode::letDiskGoOn);
            }
            case Fault.DiskCrawls _ -> {
                nodes.forEach(ChaosNode::slowDiskDown);
                yield () -> nodes.forEach(ChaosNode::speedDiskUp);
            }
            case Fault.DiskReadOnly _ -> {
                nodes.forEach(this::makeDiskReadOnly);
                yield () -> {
                    machines.kill(ids);
                    nodes.forEach(ChaosNode::reconnectDisk);
                };
            }
        };
    }

    private void makeDiskReadOnly(ChaosNode node) {
        machines.allowEnd(node.id(), ChaosNode.METADATA_FAILED);
        // A node that is still starting names the file that it cannot write.
        if (!node.serves()) {
            machines.allowEnd(node.id(), node.data().toString());
        }
        node.makeDiskReadOnly();
    }
}
