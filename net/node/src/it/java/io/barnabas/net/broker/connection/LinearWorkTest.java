package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.connection.testing.CrowdedRequest;
import io.barnabas.net.broker.connection.testing.CrowdedRequest.Kind;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.security.quota.MutationQuota;
import io.barnabas.net.frame.HeldMemory;
import io.barnabas.net.node.AllFeatures;
import io.barnabas.net.tls.ListenerTls;
import io.barnabas.seeds.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCounted;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** However a client chooses the elements of a request's lists, the work for it grows as their number does. */
@Tag("cluster")
class LinearWorkTest {

    private static final int PARTITIONS = 100;
    private static final int FEWEST = 250;
    private static final int MOST = Seeds.bound(4_000, 16_000);
    /** Four times the elements are sixteen times the work, where it is not linear. */
    private static final int STEP = 4;

    private static final int MOST_GROWTH = 8;
    private static final int ATTEMPTS = 5;
    /** Work with the square of {@link #MOST} takes far more; what takes less need not be compared. */
    private static final long HARMLESS_NANOS = TimeUnit.MILLISECONDS.toNanos(40);
    /** Nothing that other programs do to the processor explains growth up to here: another attempt would only take long. */
    private static final long HOPELESS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MOST_BYTES_FOR_EACH = 1_000;

    /** The search for leaks would take more time than all that is measured. */
    private static final ByteBufAllocator ALLOCATOR = new UnpooledByteBufAllocator(false, true);

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @TempDir
    private Path directory;

    private FakeBroker broker;
    private ApiTable apis;
    /** Handlers' timers and later steps run on the test's own thread, where their time counts. */
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void serve() {
        broker = new FakeBroker(directory);
        TopicInfo topic = broker.createTopic(CrowdedRequest.NAME, PARTITIONS);
        broker.groups()
                .submit(new GroupRequest.CommitOffsets(
                        CrowdedRequest.NAME,
                        "",
                        Optional.empty(),
                        GroupRequest.NO_GENERATION,
                        Optional.empty(),
                        IntStream.range(0, PARTITIONS)
                                .mapToObj(partition -> new GroupRequest.OffsetToCommit(
                                        topic.id(), topic.name(), partition, 1, -1, "x".repeat(1_000)))
                                .toList(),
                        true));
        apis = AllFeatures.apis(broker);
    }

    @AfterEach
    void close() {
        broker.close();
        channel.close();
    }

    @TestFactory
    @Tag("search")
    Stream<DynamicTest> workGrowsWithTheNumberOfElements() {
        return apis.served().stream()
                .flatMap(api -> IntStream.range(0, CrowdedRequest.levels(api.key()))
                        .boxed()
                        .flatMap(level -> Stream.of(Kind.values())
                                .filter(kind -> kind != Kind.COLLIDING_IDS || CrowdedRequest.hasIds(api.key()))
                                .map(kind -> DynamicTest.dynamicTest(
                                        api.key() + ", lists of level " + level + ", " + kind,
                                        () -> check(api, level, kind)))));
    }

    private void check(Api<?, ?> api, int level, Kind kind) {
        int few = FEWEST / 2;
        long grown = answer(api, CrowdedRequest.of(api.key(), kind, level, 2 * few))
                - answer(api, CrowdedRequest.of(api.key(), kind, level, few));
        assertThat(grown / few).as("bytes of answer for each element").isLessThan(MOST_BYTES_FOR_EACH);
        for (int fewer = FEWEST; fewer < MOST; fewer *= STEP) {
            checkGrowth(api, level, kind, fewer);
        }
    }

    private void checkGrowth(Api<?, ?> api, int level, Kind kind, int fewer) {
        List<String> measured = new ArrayList<>();
        long work = 0;
        while (measured.size() < ATTEMPTS && work < HOPELESS_NANOS) {
            work = work(api, CrowdedRequest.of(api.key(), kind, level, STEP * fewer));
            if (work < HARMLESS_NANOS) {
                return;
            }
            long less = work(api, CrowdedRequest.of(api.key(), kind, level, fewer));
            if (work < MOST_GROWTH * less) {
                return;
            }
            measured.add(work / 1_000 + " and " + less / 1_000);
        }
        assertThat(measured)
                .as("microseconds for %s and %s elements", STEP * fewer, fewer)
                .isEmpty();
    }

    private final MemoryShare memory = new MemoryShare("tests", 1);

    private long work(Api<?, ?> api, ApiMessage request) {
        long before = THREADS.getCurrentThreadCpuTime();
        answer(api, request);
        return THREADS.getCurrentThreadCpuTime() - before;
    }

    /** The length of the answer; 0 when there is none before time passes. */
    @SuppressWarnings("unchecked") // the table pairs each handler with the messages of its API
    private long answer(Api<?, ?> api, ApiMessage request) {
        RequestContext context = new RequestContext(
                api.maxVersion(),
                1,
                "test",
                ClientInformation.EMPTY,
                true,
                FakeBroker.LISTENER,
                new InetSocketAddress("127.0.0.1", 1),
                Login.known(() -> ListenerTls.ANONYMOUS),
                Access.OPEN,
                new MutationQuota(ClientQuotas.NONE),
                channel.eventLoop(),
                new Departure(),
                new HeldMemory(memory, 0),
                ClientActivity.NONE);
        CompletionStage<ApiMessage> answer =
                ((ApiHandler<ApiMessage, ApiMessage>) api.handler()).handle(context, request);
        channel.runPendingTasks();
        if (answer == null || !answer.toCompletableFuture().isDone()) {
            return 0;
        }
        ApiMessage body = answer.toCompletableFuture().join();
        List<ReferenceCounted> pieces = body == null
                ? Collections.emptyList()
                : ResponseEncoder.encode(ALLOCATOR, api.key(), api.maxVersion(), 1, body);
        long length = pieces.stream()
                .mapToLong(piece -> piece instanceof ByteBuf buffer ? buffer.readableBytes() : 0)
                .sum();
        pieces.forEach(ReferenceCounted::release);
        return length;
    }
}
