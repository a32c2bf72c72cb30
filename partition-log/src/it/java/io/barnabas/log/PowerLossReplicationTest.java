package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.PowerLossFiles;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The crashes and power losses that records acknowledged with acks=all survive, for each {@code log.flush}. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class PowerLossReplicationTest {

    private static final int NODES = 3;
    private static final int PRODUCERS = 4;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final LogConfig SMALL = LogConfig.DEFAULT.with(new LogConfig.Segments(6_000, 60_000, 200));

    @TempDir
    Path directory;

    private final Map<Integer, PowerLossFiles> disks = new HashMap<>();
    private final ConcurrentMap<Long, String> acknowledged = new ConcurrentHashMap<>();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private volatile LocalHosts hosts;
    private final List<Thread> producers = new ArrayList<>();
    private List<Integer> down = List.of();
    private UUID group;
    private int marks;

    @Test
    void withSyncAcknowledgedRecordsSurviveThePowerOfOneAMajorityAndAll() throws Exception {
        Seeds.run("power of nodes, sync", 1, random -> {
            try (LocalHosts cluster = start(FlushMode.SYNC, random)) {
                for (int victims = 1; victims <= NODES; victims++) {
                    awaitAcknowledged(40 + random.nextInt(150));
                    stop(victims, random);
                    for (int id : down) {
                        disks.put(id, disks.get(id).afterPowerLoss(random));
                    }
                    startAgain(cluster);
                }
                awaitAcknowledged(50);
                stopProducers();
                checkAllReplicas();
            } finally {
                stopProducers();
            }
        });
    }

    @Test
    void withoutSyncTheySurviveKilledProcessesAndAfterTheFlushIntervalThePowerToo() throws Exception {
        Seeds.run("power of nodes, async", 1, random -> {
            try (LocalHosts cluster = start(FlushMode.ASYNC, random)) {
                awaitAcknowledged(100);
                stop(NODES, random);
                for (int id : down) {
                    disks.put(id, disks.get(id).afterProcessCrash());
                }
                startAgain(cluster);
                awaitAcknowledged(100);
                checkAcknowledged();

                stopProducers();
                await().atMost(Duration.ofMinutes(3))
                        .until(() -> disks.entrySet().stream()
                                .allMatch(disk -> disk.getValue()
                                        .isSynced(replicaOf(disk.getKey()).resolve("log"))));
                // Nobody says what becomes of these.
                for (int i = 0; i < 20; i++) {
                    cluster.leader(group).append(Batches.of("late" + i), Acks.MAJORITY);
                }
                stop(NODES, random);
                for (int id : down) {
                    disks.put(id, disks.get(id).afterPowerLoss(random));
                }
                startAgain(cluster);
                // A replica whose disk kept more of the late ones than the new leader's is not looked at.
                checkAcknowledged();
            } finally {
                stopProducers();
            }
        });
    }

    private LocalHosts start(FlushMode mode, SplittableRandom random) throws IOException {
        stopped.set(false);
        acknowledged.clear();
        producers.clear();
        for (int id = 1; id <= NODES; id++) {
            disks.put(id, new PowerLossFiles(random.split()));
        }
        LocalHosts cluster = new LocalHosts(Files.createTempDirectory(directory, "cluster"), NODES, mode, disks::get);
        hosts = cluster;
        group = cluster.create("t", SMALL);
        cluster.leader(group);
        for (int id = 0; id < PRODUCERS; id++) {
            long producerId = 1_000 + id;
            producers.add(Thread.startVirtualThread(() -> produce(producerId)));
        }
        return cluster;
    }

    private void awaitAcknowledged(int more) {
        int target = acknowledged.size() + more;
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(2))
                .until(() -> acknowledged.size() >= target);
    }

    private void stopProducers() throws InterruptedException {
        stopped.set(true);
        for (Thread producer : producers) {
            producer.join();
        }
    }

    /** Cuts the power of some nodes' disks at one moment, and then stops what is left of the processes. */
    private void stop(int victims, SplittableRandom random) throws Exception {
        down = new ArrayList<>(List.of(1, 2, 3));
        while (down.size() > victims) {
            down.remove(/* index */ random.nextInt(down.size()));
        }
        cutPower(0);
        List<Thread> stopping = down.stream()
                .map(id -> Thread.startVirtualThread(() -> hosts.stop(id)))
                .toList();
        for (Thread thread : stopping) {
            thread.join();
        }
        for (int id : down) {
            Path promised = hosts.directory(id).resolve("replicas");
            TestFolders.delete(promised);
            Files.move(directory.resolve("promised-" + id), promised);
        }
    }

    /**
     * Blocks the disks of the victims from an index on, saves the replicas' states, and cuts the power. Those states are on a
     * real disk, where a node that noticed the cut would record it as a failed sync.
     */
    private void cutPower(int blocked) throws IOException {
        if (blocked < down.size()) {
            synchronized (disks.get(down.get(blocked))) {
                cutPower(blocked + 1);
            }
            return;
        }
        for (int id : down) {
            TestFolders.copy(hosts.directory(id).resolve("replicas"), directory.resolve("promised-" + id));
            disks.get(id).cutPower();
        }
    }

    private Path replicaOf(int id) {
        return hosts.directory(id).resolve("partitions").resolve(group.toString());
    }

    private void startAgain(LocalHosts cluster) throws IOException {
        for (int id : down) {
            cluster.start(id);
            assertThat(cluster.host(id).replica(group).orElseThrow().status().failure())
                    .as("node %d", id)
                    .isEmpty();
        }
    }

    private void produce(long producerId) {
        for (int sequence = 0; !stopped.get(); sequence++) {
            String value = producerId + "-" + sequence + "-" + "x".repeat((int) (producerId + 7L * sequence) % 300);
            boolean done = false;
            while (!done && !stopped.get()) {
                done = send(producerId, sequence, value);
                if (!done) {
                    LockSupport.parkNanos(RETRY_NANOS);
                }
            }
        }
    }

    /** The same batch again until it is acknowledged, as an idempotent producer does. */
    private boolean send(long producerId, int sequence, String value) {
        for (int id = 1; id <= NODES; id++) {
            ReplicaHost host = hosts.host(id);
            PartitionReplica replica = host == null ? null : host.replica(group).orElse(null);
            if (replica == null || !replica.leadership().local()) {
                continue;
            }
            try {
                AppendOutcome outcome = replica.append(
                                Batches.idempotent(producerId, (short) 0, sequence, value), Acks.MAJORITY)
                        .get(2, TimeUnit.SECONDS);
                switch (outcome) {
                    case AppendOutcome.Appended appended -> {
                        acknowledged.put(appended.baseOffset(), value);
                        return true;
                    }
                    case AppendOutcome.Duplicate duplicate -> {
                        acknowledged.put(duplicate.baseOffset(), value);
                        return true;
                    }
                    case AppendOutcome.Refused refused -> {
                        return false;
                    }
                }
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                // Whether it was stored is not known: the next attempt tells.
                return false;
            }
        }
        return false;
    }

    /** All that was acknowledged is there, once; gives all records. */
    private List<String> checkAcknowledged() throws Exception {
        Map<Long, String> expected = Map.copyOf(acknowledged);
        // When this one is in, so is all before it.
        PartitionReplica leader = await().atMost(Duration.ofMinutes(3)).until(this::appendMark, Objects::nonNull);
        List<String> all = Batches.readAll(leader);
        expected.forEach(
                (offset, value) -> assertThat(all.get(Math.toIntExact(offset))).isEqualTo(offset + "=" + value));
        assertThat(all.stream().map(record -> record.substring(record.indexOf('=') + 1)))
                .as("no batch is stored twice")
                .doesNotHaveDuplicates();
        for (int i = 0; i < all.size(); i++) {
            assertThat(all.get(i)).startsWith(i + "=");
        }
        return all;
    }

    private PartitionReplica appendMark() throws Exception {
        PartitionReplica leader = hosts.leader(group);
        AppendOutcome outcome =
                leader.append(Batches.of("mark " + marks++), Acks.MAJORITY).get(20, TimeUnit.SECONDS);
        return outcome instanceof AppendOutcome.Appended ? leader : null;
    }

    private void checkAllReplicas() throws Exception {
        List<String> all = checkAcknowledged();
        for (int node = 1; node <= NODES; node++) {
            int id = node;
            PartitionReplica replica = hosts.host(id).replica(group).orElseThrow();
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(replica.offsets().highWatermark())
                            .as("node %d: %s, %s, %s", id, replica.offsets(), replica.leadership(), replica.status())
                            .isEqualTo(1
                                    + Long.parseLong(all.getLast()
                                            .substring(0, all.getLast().indexOf('=')))));
            assertThat(Batches.readAll(replica)).as("node %d", id).isEqualTo(all);
        }
    }
}
