package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the recoveries of the manual, and notes the losses that they announce. For one thread. */
final class Recoveries {

    /** The line of {@code partition recover} that announces a loss. Scheduled and saved records count for their topic. */
    private static final Pattern CONTINUES =
            Pattern.compile("(?m)^(?:lost\\.)?(?:later\\.)?([\\w.-]+):\\d+ continues with");

    private static final Pattern EXCLUDED = Pattern.compile("(?m)^Permanently excluded.*((?:\\R +.*)*)");
    private static final Pattern NODE = Pattern.compile("(?m)^ +node (\\d+)");
    private static final Pattern NEWER = Pattern.compile("node (\\d+) has newer metadata");
    private static final Pattern WITHOUT_COORDINATOR =
            Pattern.compile("(?m)^(\\S+:\\d+) +\\d+ +\\d+ +(\\d+) +\\S+ +- ");
    private static final String END_OF_EXCLUDED = "from its cluster by recovery";
    private static final int REJOIN_ATTEMPTS = 4;

    private final ChaosCluster cluster;
    private final Machines machines;
    private final Disks disks;
    private final Bucket bucket;
    private final Terminal terminal;
    private final PlanLedger ledger;

    /** The node of the last recovery of the quorum, or 0. */
    private int survivor;

    /** The nodes on which a recovery has begun a history. */
    private final Set<Integer> recovered = new HashSet<>();

    /** The keys that a recovery promises to keep: those of all survivors, those that are only uploaded, and those of its own history. */
    private Set<String> kept = new HashSet<>();

    private boolean hasKeptUploads;

    Recoveries(
            ChaosCluster cluster, Machines machines, Disks disks, Bucket bucket, Terminal terminal, PlanLedger ledger) {
        this.bucket = bucket;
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
        ledger.expectLoss();
        for (Terminal.Wait wait : Terminal.Wait.USUAL.in(manner)) {
            noteLosses(terminal.run("partition recover --yes " + topic, wait), Excuse.Kind.CHOSEN_RECOVERY);
        }
    }

    /** Returns the commands that abort the transactions which no coordinator knows. Only a loss leaves such transactions. */
    List<String> abortCommands() throws InterruptedException {
        if (!hasRecovered() && !ledger.hasDamage()) {
            return List.of();
        }
        return WITHOUT_COORDINATOR
                .matcher(
                        terminal.run("transaction hanging", Terminal.Wait.USUAL).output())
                .results()
                .map(row -> "transaction abort --yes --partition " + row.group(1) + " --producer " + row.group(2))
                .toList();
    }

    void abortTransactions() throws InterruptedException {
        for (String command : abortCommands()) {
            terminal.run(command, Terminal.Wait.USUAL);
        }
    }

    /** Whether a recovery of the quorum may have begun. */
    boolean hasRecovered() {
        return survivor != 0;
    }

    /** Whether the last recovery has left a node out. */
    boolean isLeftOut(int node) {
        return hasRecovered() && !history(node).equals(history(survivor));
    }

    /** Recovers the quorum on a node, or on the one that the command names instead. */
    void recoverQuorum(int node, PlanStep.Manner manner) throws InterruptedException {
        Matcher newer = NEWER.matcher(recoverOn(node, manner));
        if (newer.find()) {
            machines.awaitListening(node);
            recoverOn(Integer.parseInt(newer.group(1)), manner);
        }
    }

    /** Stops a node, runs {@code quorum recover} on it, starts it, and returns the command's last output. */
    private String recoverOn(int node, PlanStep.Manner manner) throws InterruptedException {
        String output = "";
        machines.stop(List.of(node));
        ledger.expectLoss();
        ledger.expectMetadataLoss();
        // Reading the disks also notes the producer ids.
        Set<String> uploaded = bucket.keysOnNoDisk(disks);
        for (Terminal.Wait wait : Terminal.Wait.RECOVERY.in(manner)) {
            String before = history(node);
            Set<String> keys = disks.keysInReplicas(node);
            keys.addAll(uploaded);
            Terminal.Result result = terminal.runOn(node, "quorum recover --yes", wait);
            output = result.output();
            if (wait == Terminal.Wait.RECOVERY
                    && result.exit() == Terminal.INTERRUPTED
                    && machines.areUnhindered()
                    && !ledger.hasSlowCopies.get()) {
                ledger.unresolved.add("'quorum recover' does not end: "
                        + result.output().lines().reduce("no output", (_, last) -> last));
            }
            boolean mayHaveBegun =
                    result.exit() == Terminal.INTERRUPTED || !history(node).equals(before);
            if (mayHaveBegun && result.output().contains("What may be LOST")) {
                if (hasRecovered()) {
                    keys.retainAll(kept);
                }
                kept = keys;
                survivor = node;
                noteExcluded(result.output(), before);
            }
            if (!history(node).equals(before)) {
                recovered.add(node);
                machines.reinstate(node);
                machines.forbidEnd(node, END_OF_EXCLUDED);
            }
        }
        machines.start(node);
        return output;
    }

    /** A node may stop as excluded only if the plan has named it, and it was not recovered separately. */
    private void noteExcluded(String plan, String earlierHistory) {
        EXCLUDED.matcher(plan)
                .results()
                .flatMap(list -> NODE.matcher(list.group(1)).results())
                .map(line -> Integer.parseInt(line.group(1)))
                .filter(node -> !recovered.contains(node) || history(node).equals(earlierHistory))
                .forEach(node -> machines.allowEnd(node, END_OF_EXCLUDED));
    }

    /** Notes a take-over with {@code --uploads keep}, which announces that it sets the survivor's other records at those offsets aside. */
    void noteKeptUploads() {
        hasKeptUploads = true;
    }

    /** Notes the loss that a recovery of the quorum has announced. It lasts until all nodes are in one history again. */
    void noteEndOfHistories() {
        if (hasRecovered()) {
            kept.removeAll(deliveriesSetAside());
            if (hasKeptUploads) {
                kept.removeAll(disks.keysSetAside(survivor));
            }
            // After a failover, the survivor's records are not those of the primary.
            boolean hasFailedOver = ledger.excuses.stream().anyMatch(excuse -> excuse.kind() == Excuse.Kind.FAILOVER);
            ledger.excuses.add(new Excuse(
                    Excuse.Kind.QUORUM_RECOVERY, Excuse.ALL_TOPICS, ledger.nowMs(), hasFailedOver ? Set.of() : kept));
        }
    }

    /** A schedule still has the key of a record that it delivered to a partition which the recovery has forgotten. */
    private Set<String> deliveriesSetAside() {
        Set<String> setAside = new HashSet<>();
        machines.members().forEach(node -> setAside.addAll(disks.keysSetAside(node)));
        return ledger.facts().writes().stream()
                .filter(write -> write.content().kind() == Write.Kind.SCHEDULED)
                .map(Write::key)
                .filter(setAside::contains)
                .collect(Collectors.toSet());
    }

    /** Lets the nodes that the last recovery has left out join its history, and returns whether there were any. */
    boolean rejoinOthers() throws InterruptedException {
        if (survivor == 0 || history(survivor).isEmpty()) {
            return false;
        }
        List<Integer> others =
                machines.members().stream().filter(this::isLeftOut).toList();
        machines.stop(others);
        kept.addAll(disks.keysInSegments(survivor));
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
