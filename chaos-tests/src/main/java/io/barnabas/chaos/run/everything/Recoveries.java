package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.PlanStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Runs the recoveries of the manual, and notes the losses that they announce. For one thread. */
final class Recoveries {

    /** The line of {@code partition recover} that announces a loss. Scheduled and saved records count for their topic. */
    private static final Pattern CONTINUES =
            Pattern.compile("(?m)^(?:lost\\.)?(?:later\\.)?([\\w.-]+):\\d+ continues with");

    private static final int REJOIN_ATTEMPTS = 4;

    private final ChaosCluster cluster;
    private final Machines machines;
    private final Disks disks;
    private final Terminal terminal;
    private final Ledger ledger;

    /** The node of the last recovery of the quorum, or 0. */
    private int survivor;

    /** The keys that all survivors had in their replicas, which a recovery promises to keep. */
    private Set<String> kept = Set.of();

    Recoveries(ChaosCluster cluster, Machines machines, Disks disks, Terminal terminal, Ledger ledger) {
        this.cluster = cluster;
        this.machines = machines;
        this.disks = disks;
        this.terminal = terminal;
        this.ledger = ledger;
    }

    /** Notes the losses that the output of a command announces. */
    void noteLosses(Terminal.Result result, Excuse.Kind kind) {
        // The cluster may still be carrying out a command that has not seen the end of its work.
        long untilMs = result.exit() == 0 ? ledger.nowMs() : Long.MAX_VALUE;
        CONTINUES
                .matcher(result.output())
                .results()
                .forEach(line -> ledger.excuses.add(new Excuse(kind, line.group(1), untilMs)));
    }

    void recoverPartitions(String topic, PlanStep.Manner manner) throws InterruptedException {
        for (Terminal.Wait wait : Terminal.Wait.USUAL.in(manner)) {
            noteLosses(terminal.run("partition recover --yes " + topic, wait), Excuse.Kind.CHOSEN_RECOVERY);
        }
    }

    /** Whether a recovery of the quorum may have begun. */
    boolean hasRecovered() {
        return survivor != 0;
    }

    /** Stops a node, runs {@code quorum recover} on it, and starts it. */
    void recoverQuorum(int node, PlanStep.Manner manner) throws InterruptedException {
        machines.stop(List.of(node));
        for (Terminal.Wait wait : Terminal.Wait.LONG.in(manner)) {
            String before = history(node);
            Set<String> keys = disks.keysInReplicas(node);
            Terminal.Result result = terminal.runOn(node, "quorum recover --yes", wait);
            boolean mayHaveBegun =
                    result.exit() == Terminal.INTERRUPTED || !history(node).equals(before);
            if (mayHaveBegun && result.output().contains("What may be LOST")) {
                if (hasRecovered()) {
                    keys.retainAll(kept);
                }
                kept = keys;
                survivor = node;
                cluster.nodes().forEach(other -> machines.allowEnd(other.id(), "from its cluster by recovery"));
            }
        }
        machines.start(node);
    }

    /** Notes the loss that a recovery of the quorum has announced. It lasts until all nodes are in one history again. */
    void noteEndOfHistories() {
        if (hasRecovered()) {
            // After a failover, the survivor's records are not those of the primary.
            boolean hasFailedOver = ledger.excuses.stream().anyMatch(excuse -> excuse.kind() == Excuse.Kind.FAILOVER);
            ledger.excuses.add(new Excuse(
                    Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, ledger.nowMs(), hasFailedOver ? Set.of() : kept));
        }
    }

    /** Lets the nodes that the last recovery has left out join its history, and returns whether there were any. */
    boolean rejoinOthers() throws InterruptedException {
        if (survivor == 0 || history(survivor).isEmpty()) {
            return false;
        }
        List<Integer> others = machines.installed().stream()
                .filter(node -> !history(node).equals(history(survivor)))
                .toList();
        machines.stop(others);
        machines.start(survivor);
        var address = cluster.listener(survivor, 1);
        boolean canRejoin = others.isEmpty()
                || terminal.runOn(survivor, "quorum rejoin --help", Terminal.Wait.USUAL)
                        .output()
                        .contains("--to");
        for (int node : others) {
            String command =
                    "quorum rejoin --yes --to " + survivor + "@" + address.getHostString() + ":" + address.getPort();
            if (canRejoin) {
                rejoin(node, command);
            } else {
                // The manual of the releases without the command asks for an empty disk.
                disks.replace(node);
                machines.startOnEmptyDisk(node);
            }
            machines.start(node);
        }
        return !others.isEmpty();
    }

    /** Repeats the command while it asks for that, as it does when another node has just joined. */
    private void rejoin(int node, String command) throws InterruptedException {
        for (int attempt = 0; attempt < REJOIN_ATTEMPTS; attempt++) {
            Terminal.Result result = terminal.runOn(node, command, Terminal.Wait.LONG);
            if (result.exit() == 0 || !result.output().contains("run the command again")) {
                return;
            }
        }
    }

    private String history(int node) {
        Path file = cluster.node(node).data().resolve("recovery-epoch");
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
