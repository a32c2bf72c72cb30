package io.barnabas.chaos.run.load;

import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;

/**
 * A workload of a producer and a share group. The members accept or release records, exceed the lock duration, and
 * crash while they hold records. At the end, new members process the remaining records.
 */
final class QueueLoad extends TopicLoad {

    private static final String NAME = "queues";
    private static final String GROUP = NAME;
    private static final int PARTITIONS = 2;
    private static final int MEMBERS = 5;
    private static final int MOST_AT_ONCE = 10;
    private static final Duration SEND_INTERVAL = Duration.ofMillis(40);
    private static final Duration WORK = Duration.ofMillis(40);
    private static final Duration BETWEEN_MEMBERS = Duration.ofMillis(200);
    private static final Duration LOCK = Duration.ofSeconds(2);

    /** One in this many deliveries is released, is acknowledged late, or ends with a crash. */
    private static final int RELEASED = 8;

    private static final int LATE = 20;
    private static final int VANISHED = 15;

    /** So high that no record is dropped: each one has to be accepted. */
    private static final int MOST_DELIVERIES = 25;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    QueueLoad(LoadContext context) {
        super(context, new LoadTopic(NAME, PARTITIONS, Map.of()));
    }

    @Override
    public void prepare(Admin admin) throws InterruptedException {
        super.prepare(admin);
        Map<String, String> settings = Map.of(
                "share.auto.offset.reset",
                "earliest",
                "share.record.lock.duration.ms",
                Long.toString(LOCK.toMillis()),
                "share.delivery.count.limit",
                Integer.toString(MOST_DELIVERIES));
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        try {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), changes))
                    .all()
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException("group " + GROUP + " cannot be set up: " + e, e);
        }
        subscribe();
    }

    /**
     * Subscribes the group to the topic, which makes its records available. The member that does so sends nothing more.
     */
    private void subscribe() {
        ShareGroupHeartbeatRequestData joins = new ShareGroupHeartbeatRequestData()
                .setGroupId(GROUP)
                .setMemberId(Uuid.randomUuid().toString())
                .setMemberEpoch(0)
                .setSubscribedTopicNames(List.of(NAME));
        Waits.UNCHECKED
                .poll(TIMEOUT, WORK, () -> join(joins), Optional::isEmpty)
                .ifPresent(error -> {
                    throw new IllegalStateException("group " + GROUP + " cannot be joined: " + error);
                });
    }

    /** Asks every node, since all but the group's coordinator refuse. Returns the last error if none accepts. */
    private Optional<String> join(ShareGroupHeartbeatRequestData request) {
        String last = "";
        for (String node : bootstrap().split(",")) {
            try (NodeConnection connection = new NodeConnection(node)) {
                Errors error = Errors.forCode(connection
                        .ask(new ShareGroupHeartbeatRequest.Builder(request), ShareGroupHeartbeatResponse.class)
                        .data()
                        .errorCode());
                if (error == Errors.NONE) {
                    return Optional.empty();
                }
                last = error.name();
            } catch (IOException e) {
                last = Causes.message(e);
            }
        }
        return Optional.of(last);
    }

    @Override
    public void start() {
        workers().start(sender(SEND_INTERVAL)::run);
        for (int i = 0; i < MEMBERS; i++) {
            TopicPartition partition = topic().partitions().get(i % PARTITIONS);
            SplittableRandom choice = random().split();
            // After a fault or a change of the leader, the next member finds the new leader.
            workers().startSessions(BETWEEN_MEMBERS, IOException.class::isInstance, () -> takePart(partition, choice));
        }
    }

    /** Runs one member. */
    private void takePart(TopicPartition partition, SplittableRandom choice) throws IOException {
        try (QueueMember member = member(partition)) {
            boolean goesOn = true;
            while (goesOn && !workers().stopped()) {
                List<Long> taken = member.take(choice.nextInt(1, MOST_AT_ONCE));
                workers().pause(choice.nextInt(LATE) == 0 ? LOCK.plus(WORK) : WORK);
                goesOn = choice.nextInt(VANISHED) > 0;
                if (goesOn && !taken.isEmpty()) {
                    member.finish(taken, choice.nextInt(RELEASED) > 0);
                }
            }
        }
    }

    private QueueMember member(TopicPartition partition) {
        return new QueueMember(ledger(), bootstrap(), GROUP, partition);
    }

    /** Processes the remaining records, and then does the usual final reading. */
    @Override
    public void readBack(Duration timeout) throws InterruptedException {
        long endNanos = System.nanoTime() + timeout.toNanos();
        try (Admin admin = KafkaClients.ofScenario(bootstrap()).admin(Map.of())) {
            for (TopicPartition partition : topic().partitions()) {
                do {
                    finishAll(partition, endNanos);
                } while (!isEmptied(admin, partition));
            }
        }
        super.readBack(timeout);
    }

    /**
     * Whether the group's start offset has reached the partition's end. Silence does not show that: a fetch also returns
     * nothing while the leader waits for the group's state, or for its turn in the cache of the remote storage.
     */
    private static boolean isEmptied(Admin admin, TopicPartition partition) throws InterruptedException {
        try {
            long end = admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
            SharePartitionOffsetInfo position = admin.listShareGroupOffsets(
                            Map.of(GROUP, new ListShareGroupOffsetsSpec().topicPartitions(List.of(partition))))
                    .partitionsToOffsetInfo(GROUP)
                    .get()
                    .get(partition);
            return position != null && position.startOffset() >= end;
        } catch (ExecutionException e) {
            return false;
        }
    }

    /**
     * Accepts records until none has come for twice the lock duration, within which every held record is delivered
     * again.
     */
    private void finishAll(TopicPartition partition, long endNanos) {
        long lastNanos = System.nanoTime();
        while (System.nanoTime() - lastNanos < 2 * LOCK.toNanos()) {
            try (QueueMember member = member(partition)) {
                while (System.nanoTime() - lastNanos < 2 * LOCK.toNanos()) {
                    List<Long> taken = member.take(MOST_AT_ONCE);
                    if (!taken.isEmpty()) {
                        member.finish(taken, true);
                        lastNanos = System.nanoTime();
                    }
                }
            } catch (IOException e) {
                lastNanos = System.nanoTime();
                LockSupport.parkNanos(WORK.toNanos());
            }
            if (System.nanoTime() - endNanos > 0) {
                throw new IllegalStateException("the queue " + partition + " was not emptied in time");
            }
        }
    }
}
