import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** Times the failover and the return of a frozen node under each kind of load. The flood goes to the two other nodes. */
public final class CommitFlood {

    private static final String TOPIC = "flooded";
    private static final int FROZEN = 3;
    private static final int GROUPS = 3_000;
    /** The last version whose response ends with the partition's error code. */
    private static final short COMMIT_VERSION = 7;

    private enum Load {
        IDLE,
        BUSY_PROCESSORS,
        COMMITS
    }

    private final Admin admin;
    private final KafkaConnection observer;
    private final String pid;
    private final LongAdder commits = new LongAdder();
    private volatile boolean isLoaded;

    private CommitFlood(Admin admin, KafkaConnection observer, String pid) {
        this.admin = admin;
        this.observer = observer;
        this.pid = pid;
    }

    public static void main(String[] args) throws Exception {
        Node first = new Node(1, "localhost", Integer.parseInt(args[0]));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", first.host() + ":" + first.port()));
                KafkaConnection observer = new KafkaConnection(first, Map.of(), Duration.ofMinutes(1))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 30, (short) 3))).all().get();
            CommitFlood flood = new CommitFlood(admin, observer, args[1]);
            System.out.println("warm-up " + flood.measure(Load.COMMITS, Duration.ofSeconds(45)));
            for (int round = 1; round <= Integer.parseInt(args[2]); round++) {
                for (Load load : Load.values()) {
                    System.out.println("round " + round + " " + flood.measure(load, Duration.ofSeconds(5)));
                }
            }
        }
    }

    private String measure(Load load, Duration warmUp) throws Exception {
        List<Future<?>> tasks;
        String result;
        isLoaded = true;
        try (ExecutorService threads =
                load == Load.COMMITS ? Executors.newVirtualThreadPerTaskExecutor() : Executors.newCachedThreadPool()) {
            try {
                tasks = start(load, threads);
                Thread.sleep(warmUp);
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
                await(partition -> partition.replicaNodes().getFirst() != FROZEN || partition.leaderId() == FROZEN);
                result = load + ": " + freezeAndResume();
            } finally {
                isLoaded = false;
                signal("CONT");
            }
        }
        for (Future<?> task : tasks) {
            task.get();
        }
        return result;
    }

    private List<Future<?>> start(Load load, ExecutorService threads) throws IOException {
        List<Future<?>> tasks = new ArrayList<>();
        // About as many threads as the flood keeps ready to run.
        while (load == Load.BUSY_PROCESSORS && tasks.size() < 4 * Runtime.getRuntime().availableProcessors()) {
            tasks.add(threads.submit(() -> {
                while (isLoaded) {
                    Thread.onSpinWait();
                }
            }));
        }
        List<Runnable> committers = new ArrayList<>();
        for (int number = 0; load == Load.COMMITS && committers.size() < GROUPS; number++) {
            String group = "flood-" + number;
            var request = new FindCoordinatorRequestData().setKey(group);
            var found = observer.call(ApiKeys.FIND_COORDINATOR, (short) 3, request, FindCoordinatorResponseData.class);
            if (found.errorCode() == 0 && found.nodeId() != FROZEN) {
                committers.add(() -> commit(group, found.host(), found.port()));
            }
        }
        committers.forEach(committer -> tasks.add(threads.submit(committer)));
        return tasks;
    }

    private void commit(String group, String host, int port) {
        var topic = new OffsetCommitRequestTopic().setName(TOPIC).setPartitions(List.of(new OffsetCommitRequestPartition()));
        ByteBuffer body = new OffsetCommitRequest(
                        new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic)), COMMIT_VERSION)
                .serializeWithHeader(new RequestHeader(ApiKeys.OFFSET_COMMIT, COMMIT_VERSION, "flood", 0));
        byte[] request = ByteBuffer.allocate(4 + body.remaining()).putInt(body.remaining()).put(body).array();
        try (Socket socket = new Socket(host, port);
                DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 256))) {
            socket.setSoTimeout(60_000);
            while (isLoaded) {
                socket.getOutputStream().write(request);
                in.skipNBytes(in.readInt() - Short.BYTES);
                if (in.readShort() == 0) {
                    commits.increment();
                } else {
                    Thread.sleep(100);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String freezeAndResume() throws Exception {
        signal("STOP");
        commits.reset();
        double elected = await(partition -> partition.leaderId() > 0 && partition.leaderId() != FROZEN);
        double left = elected + await(partition -> !partition.isrNodes().contains(FROZEN));
        signal("CONT");
        double rejoined = await(partition -> partition.isrNodes().contains(FROZEN));
        return String.format(
                Locale.ROOT,
                "new leaders %.2f s, left the ISR %.2f s, rejoined %.2f s, %.0f commits/s",
                elected,
                left,
                rejoined,
                commits.sum() / (left + rejoined));
    }

    private void signal(String name) throws Exception {
        if (new ProcessBuilder("kill", "-" + name, pid).inheritIO().start().waitFor() != 0) {
            throw new IOException("cannot send SIG" + name + " to " + pid);
        }
    }

    /** Returns the seconds until a condition holds for all partitions. */
    private double await(Predicate<MetadataResponsePartition> condition) throws Exception {
        var request = new MetadataRequestData().setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)));
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < Duration.ofMinutes(2).toNanos()) {
            List<MetadataResponsePartition> partitions = observer.call(ApiKeys.METADATA, (short) 9, request, MetadataResponseData.class)
                    .topics()
                    .find(TOPIC)
                    .partitions();
            if (!partitions.isEmpty() && partitions.stream().allMatch(condition)) {
                return (System.nanoTime() - begun) / 1e9;
            }
            Thread.sleep(20);
        }
        throw new IOException("the partitions have not changed as expected within two minutes");
    }
}
