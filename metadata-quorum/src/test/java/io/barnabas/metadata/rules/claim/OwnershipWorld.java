package io.barnabas.metadata.rules.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.claim.Renewals.Standing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * An original, which may begin with a release before 0.4.0, two clones, a bucket and its copy, in which each step checks the invariants of {@link StorageClaim}. Beside the
 * claims it knows the truth: which records are of each cluster's history, and which cluster has made each upload.
 */
final class OwnershipWorld {

    private static final int CLUSTERS = 3;

    private final SplittableRandom random;
    private final boolean trustsCounters;
    private final List<Cluster> clusters = new ArrayList<>();
    private final List<Directory> buckets = List.of(new Directory(), new Directory());
    private final List<Disks> snapshots = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private int draws;

    /** The uploads as they were at one moment of an undo period. */
    private record Undo(long undoPeriod, List<Integer> before) {}

    private static final class Directory {
        OwnerRecord owner = OwnerRecord.NONE;
        List<Integer> uploads = List.of();
        List<Undo> undoRecords = new ArrayList<>();

        /** By token, the uploads when that record was replaced. */
        Map<String, List<Integer>> left = new HashMap<>();

        void change(List<Long> undoPeriods, List<Integer> next) {
            if (!undoPeriods.isEmpty()
                    && undoRecords.stream().noneMatch(undo -> undo.undoPeriod() == undoPeriods.getLast())) {
                undoRecords.add(new Undo(undoPeriods.getLast(), uploads));
            }
            uploads = next;
        }

        List<Integer> without(List<Long> undoPeriods) {
            return undoPeriods.stream()
                    .flatMap(undoPeriod -> undoRecords.stream().filter(undo -> undo.undoPeriod() == undoPeriod))
                    .findFirst()
                    .map(Undo::before)
                    .orElse(uploads);
        }
    }

    /** @param history the tokens of the records that this state descends from */
    private record Disks(StorageClaim claim, Set<String> history) {}

    private final class Cluster {
        StorageClaim claim = StorageClaim.of("id", Optional.empty());
        Set<String> history = new HashSet<>();
        Directory directory = buckets.getFirst();
        boolean isRunning = true;
        /** The records that this process has drawn. */
        final Set<String> drawn = new HashSet<>();

        boolean isConfirmed;

        /** Whether it still runs a release before 0.4.0, which writes backups instead of records. */
        boolean isOld;

        Disks disks() {
            return new Disks(claim, Set.copyOf(history));
        }

        void start(Disks disks) {
            claim = disks.claim();
            history = new HashSet<>(disks.history());
            isRunning = true;
            isOld = false;
            isConfirmed = false;
            drawn.clear();
        }

        void commit(StorageClaim next) {
            assertThat(StorageClaim.parse(next.text()))
                    .as("the form of level 10")
                    .contains(next);
            claim = next;
        }

        boolean mayWrite() {
            if (isOld) {
                return isRunning && !directory.owner.wasWritten();
            }
            return isRunning
                    && isConfirmed
                    && claim.phase() instanceof StorageClaim.Owner
                    && directory.owner.exists()
                    && judged().allowsWrites(directory.owner);
        }

        /** Returns the claim by which the record in the store is judged. Release 0.4.0 took each lower counter for its own. */
        StorageClaim judged() {
            OwnerRecord found = directory.owner;
            if (!trustsCounters
                    || found.counter() >= claim.last().counter()
                    || found.run().isEmpty()) {
                return claim;
            }
            Renewals own = claim.renewals();
            return claim.with(
                    new Renewals(
                            own.last(),
                            own.pending(),
                            List.of(new Renewals.Run(found.run().get(), found.counter()))),
                    claim.phase());
        }
    }

    /** @param trustsCounters whether to judge as release 0.4.0 did, which also did not watch for a running owner */
    OwnershipWorld(SplittableRandom random, boolean trustsCounters) {
        this.random = random;
        this.trustsCounters = trustsCounters;
        clusters.add(new Cluster());
        clusters.getFirst().isOld = random.nextInt(4) == 0;
        renew(clusters.getFirst(), 0);
        copyBucket();
    }

    /** Returns a description of the state that leaves out tokens and counters, to count the states that were reached. */
    List<Object> shape() {
        return clusters.stream()
                .<Object>map(cluster -> List.of(
                        cluster.claim.state(),
                        cluster.claim.standing(cluster.directory.owner),
                        cluster.claim.renewals().pending().isPresent(),
                        cluster.claim.undoable(cluster.directory.owner).isEmpty(),
                        cluster.isRunning,
                        cluster.isConfirmed,
                        buckets.indexOf(cluster.directory)))
                .toList();
    }

    List<String> steps() {
        return steps;
    }

    void step() {
        int number = random.nextInt(clusters.size());
        Cluster cluster = clusters.get(number);
        int choice = random.nextInt(24);
        steps.add(number + " "
                + switch (choice) {
                    case 0 -> run("stops", () -> cluster.isRunning = false);
                    case 1, 2 -> run("starts", () -> cluster.start(cluster.disks()));
                    case 3 -> run("is copied", () -> snapshots.add(cluster.disks()));
                    case 4 -> run("is cloned, or reverted", () -> startOnSnapshot(cluster));
                    case 5 ->
                        run(
                                "finds the other bucket",
                                () -> cluster.directory = buckets.get(1 - buckets.indexOf(cluster.directory)));
                    case 6 -> run("sees a new copy of the bucket", this::copyBucket);
                    case 7 -> run("takes over", () -> takeOver(cluster, random.nextBoolean()));
                    case 8 -> run("forks", () -> fork(cluster));
                    case 9, 10, 11, 12 -> run("uploads", () -> upload(cluster));
                    case 13 -> run("loses a request", () -> renew(cluster, 1));
                    case 14, 15 -> run("loses a response", () -> renew(cluster, 2));
                    default -> run("renews", () -> renew(cluster, 0));
                });
        for (Directory directory : buckets) {
            assertThat(clusters.stream().filter(one -> one.directory == directory && one.mayWrite()))
                    .as("the writers of a directory")
                    .hasSizeLessThan(2);
        }
        clusters.forEach(this::checkUndo);
    }

    private static String run(String name, Runnable step) {
        step.run();
        return name;
    }

    private void startOnSnapshot(Cluster cluster) {
        Disks disks = snapshots.isEmpty() || random.nextBoolean()
                ? cluster.disks()
                : snapshots.get(random.nextInt(snapshots.size()));
        if (clusters.size() < CLUSTERS) {
            clusters.add(new Cluster());
        }
        Cluster target = clusters.get(random.nextInt(clusters.size()));
        target.start(disks);
        target.directory = buckets.get(random.nextInt(buckets.size()));
    }

    private void copyBucket() {
        Directory real = buckets.getFirst();
        Directory copy = buckets.getLast();
        copy.owner = real.owner;
        copy.uploads = real.uploads;
        copy.undoRecords = new ArrayList<>(real.undoRecords);
        copy.left = new HashMap<>(real.left);
    }

    private void upload(Cluster cluster) {
        if (cluster.mayWrite()) {
            Directory directory = cluster.directory;
            directory.change(
                    cluster.claim.last().undoPeriods(),
                    Stream.concat(directory.uploads.stream(), Stream.of(++draws))
                            .toList());
        }
    }

    /** @param lost 1 if the write does not arrive, and 2 if its response does not */
    private void renew(Cluster cluster, int lost) {
        if (!cluster.isRunning || cluster.claim.phase() instanceof StorageClaim.Forking) {
            return;
        }
        OwnerRecord found = cluster.directory.owner;
        if (cluster.isOld) {
            if (cluster.mayWrite()) {
                cluster.directory.owner = OwnerRecord.impliedByBackups("backups " + ++draws, 1, 1);
            }
            return;
        }
        switch (ClaimRules.next(cluster.judged(), found, cluster.isConfirmed)) {
            case ClaimRules.Objection _ ->
                cluster.commit(ClaimRules.overtaken(cluster.claim, found, "objection", cluster.isConfirmed));
            case ClaimRules.Adoption _ -> {
                cluster.commit(ClaimRules.adopting(cluster.claim, found));
                cluster.history.add(found.token());
            }
            case ClaimRules.RenewalAfter(OwnerRecord watched)
            when !trustsCounters && isRenewedByAnother(watched, cluster) -> {}
            case ClaimRules.RenewalAfter _, ClaimRules.Renewal _ -> write(cluster, found, lost);
        }
    }

    private boolean isRenewedByAnother(OwnerRecord watched, Cluster watcher) {
        return clusters.stream()
                .anyMatch(other -> other != watcher
                        && other.directory == watcher.directory
                        && other.mayWrite()
                        && other.directory.owner.token().equals(watched.token()));
    }

    private void write(Cluster cluster, OwnerRecord found, int lost) {
        Directory directory = cluster.directory;
        if (ClaimRules.needsDraw(cluster.claim, found)) {
            String token = "token " + ++draws;
            boolean isStart = !cluster.isConfirmed && cluster.claim.last().exists();
            ClaimRules.Draw draw =
                    new ClaimRules.Draw(token, 1, 1, "node", 1, isStart, random.nextInt(8) == 0, List.of());
            cluster.commit(ClaimRules.renewing(cluster.judged(), found, draw));
            cluster.drawn.add(token);
        }
        OwnerRecord next = cluster.claim.renewals().pending().orElseThrow();
        if (lost == 1) {
            return;
        }
        if (cluster.claim.standing(found) != Standing.RENEWED) {
            if (!(cluster.claim.phase() instanceof StorageClaim.Taking) && found.exists()) {
                assertThat(cluster.history)
                        .as("a record that is replaced without an order")
                        .contains(found.token());
                assertThat(!trustsCounters && isRenewedByAnother(found, cluster))
                        .as("a running owner is displaced")
                        .isFalse();
            }
            directory.left.put(found.token(), directory.uploads);
            if (!found.wasWritten()) {
                directory.left.put(OwnerRecord.NONE.token(), directory.uploads);
            }
            directory.owner = next;
        }
        if (lost == 0) {
            cluster.commit(cluster.claim.renewed());
            cluster.history.add(next.token());
            cluster.isConfirmed |= cluster.drawn.contains(next.token());
            settle(cluster);
        }
    }

    private void takeOver(Cluster cluster, boolean keeps) {
        boolean isUndecided = cluster.claim.phase() instanceof StorageClaim.Owner
                || cluster.claim.phase() instanceof StorageClaim.Overtaken;
        if (cluster.isRunning && !cluster.isOld && isUndecided) {
            cluster.commit(
                    cluster.claim.taking(keeps ? List.of() : cluster.claim.undoable(cluster.directory.owner), keeps));
        }
    }

    private void settle(Cluster cluster) {
        Directory directory = cluster.directory;
        if (cluster.claim.phase() instanceof StorageClaim.Settling && cluster.isConfirmed) {
            directory.change(cluster.claim.last().undoPeriods(), directory.without(cluster.claim.undone()));
            cluster.commit(cluster.claim.settled(1));
        }
    }

    /** A finished fork has a directory of its own, and so leaves this world. A later revert brings it back. */
    private void fork(Cluster cluster) {
        if (cluster.claim.phase() instanceof StorageClaim.Forking) {
            cluster.commit(cluster.claim.forked(1));
            assertThat(StorageClaim.of("fork", Optional.of(cluster.claim))
                            .last()
                            .exists())
                    .isFalse();
        } else if (cluster.isRunning && cluster.claim.phase() instanceof StorageClaim.Overtaken) {
            cluster.commit(cluster.claim.forking(cluster.claim.undoable(cluster.directory.owner), "fork"));
        }
    }

    /** An undo must give the uploads as they were when one of the cluster's two newest records was replaced in that directory. */
    private void checkUndo(Cluster cluster) {
        Directory directory = cluster.directory;
        List<Long> undoPeriods = cluster.claim.renewals().undoable(directory.owner);
        if (!undoPeriods.isEmpty()) {
            assertThat(Stream.concat(Stream.of(cluster.claim.last()), cluster.claim.renewals().pending().stream())
                            .map(own -> directory.left.get(own.token())))
                    .as("the uploads after an undo")
                    .contains(directory.without(undoPeriods));
        }
    }
}
