package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.broker.connection.testing.FakeQuorum;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipTest {

    private static final String CLUSTER = "cluster";
    private static final Duration SESSION = Duration.ofMillis(300);
    private static final Duration HEARTBEAT = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final FakeQuorum quorum = new FakeQuorum();
    private final ScheduledExecutorService control = Executors.newSingleThreadScheduledExecutor();
    private final Membership membership = membership();

    private Membership membership() {
        return membership(SESSION);
    }

    private Membership membership(Duration session) {
        return new Membership(
                quorum,
                new TaskRunner(),
                control,
                true,
                session,
                new MetadataCommand.RegisterNode(
                        CLUSTER,
                        1,
                        new UUID(1, 1),
                        List.of(new Endpoint("PLAINTEXT", "127.0.0.1", 9092)),
                        "127.0.0.1:9093",
                        "127.0.0.1:9094",
                        Optional.empty(),
                        new UUID(0, 0)));
    }

    @BeforeEach
    void join() throws Exception {
        membership.join(HEARTBEAT).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() {
        control.shutdownNow();
    }

    @Test
    void aMemberIsHeardWhileItsHeartbeatsAreAnswered() {
        await().during(SESSION.multipliedBy(2)).atMost(TIMEOUT).until(membership::isHeard);
        assertThat(membership.isCutOff()).isFalse();
    }

    @Test
    void leavingEndsTheWaitsOfAStartEvenIfTheControlThreadNeverRunsAgain() {
        control.submit(() -> new CompletableFuture<>().get());
        Membership starting = membership();
        CompletableFuture<Void> reached = starting.reach();
        CompletableFuture<Void> joined = starting.join(HEARTBEAT);

        starting.leave();

        assertThat(reached).isCompletedExceptionally();
        assertThat(joined).isCompletedExceptionally();
    }

    /** Groups would wait for one that has yet to learn that they are its own. */
    @Test
    void oneThatWasAwayLearnsWhatChangedBeforeItRegisters() throws Exception {
        quorum.available(false);
        quorum.applyElsewhere(
                new MetadataCommand.CreateTopic(new UUID(2, 2), "meanwhile", 1, 1, List.of(List.of(1)), Map.of()));
        CompletableFuture<Void> reached = membership().reach();
        assertThat(reached).isNotDone();
        quorum.available(true);
        reached.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(quorum.image().topic("meanwhile")).isPresent();
    }

    /** As after a freeze: others may have been given what was this node's, and it must not act on what it knew. */
    @Test
    void oneThatWasNotHeardForLongLearnsWhatChangedBeforeItCountsAsHeard() {
        quorum.available(false);
        await().atMost(TIMEOUT).until(() -> !membership.isHeard());
        quorum.applyElsewhere(
                new MetadataCommand.CreateTopic(new UUID(2, 2), "meanwhile", 1, 1, List.of(List.of(1)), Map.of()));
        assertThat(quorum.image().topic("meanwhile")).isEmpty();

        quorum.available(true);
        await().atMost(TIMEOUT).until(membership::isHeard);
        assertThat(quorum.image().topic("meanwhile")).isPresent();
    }

    @Test
    void oneThatKnowsNoLeaderForASecondIsCutOffUntilItKnowsOne() {
        quorum.status(ledBy(-1));
        long begunNs = System.nanoTime();
        await().atMost(TIMEOUT).until(membership::isCutOff);
        assertThat(Duration.ofNanos(System.nanoTime() - begunNs)).isGreaterThan(Duration.ofMillis(900));
        quorum.status(ledBy(2));
        assertThat(membership.isCutOff()).isFalse();
    }

    @Test
    void aDecommissionedNodeThatWasUnregisteredWhileItRanStaysDecommissioned() {
        long epoch = quorum.image().node(1).orElseThrow().epoch();
        control.execute(() -> {
            quorum.apply(new MetadataCommand.AlterConfigs(
                    new ConfigResource.Node(1), Map.of(NodeOverrides.DECOMMISSIONED, "true"), List.of()));
            // The same thread sends a heartbeat before this.
            control.schedule(() -> quorum.unregister(1), 2 * HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS);
        });

        await().atMost(TIMEOUT)
                .until(() -> quorum.image()
                        .node(1)
                        .filter(node -> node.epoch() > epoch)
                        .isPresent());
        await().atMost(TIMEOUT).until(() -> NodeOverrides.isDecommissioned(quorum.image(), 1));
    }

    @Test
    void aNodeThatFallsBehindSendsClientsAwayUntilItHasCaughtUp() {
        CompletableFuture<Void> fetched = new CompletableFuture<>();
        quorum.behindUntil(fetched);
        await().atMost(TIMEOUT).until(membership::isBehind);
        assertThat(membership.isHeard()).isFalse();
        fetched.complete(null);
        await().atMost(TIMEOUT).until(() -> membership.isHeard() && !membership.isBehind());
    }

    @Test
    void aNodeThatWasUnregisteredRegistersAgainOnlyWithTheMetadata() {
        CompletableFuture<Void> fetched = new CompletableFuture<>();
        control.execute(() -> {
            quorum.behindUntil(fetched);
            quorum.unregister(1);
        });
        await().during(SESSION)
                .atMost(TIMEOUT)
                .until(() -> quorum.image().node(1).isEmpty());
        fetched.complete(null);
        await().atMost(TIMEOUT).until(() -> quorum.image().isLive(1));
    }

    private static QuorumStatus ledBy(int leader) {
        return new QuorumStatus(leader, 1, 0, List.of(), List.of());
    }

    @Test
    void aWithdrawnNodeIsFencedAndSendsNoHeartbeatsUntilItReturns() {
        control.execute(() -> membership.setWithdrawn(true));
        await().atMost(TIMEOUT).until(() -> !quorum.image().isLive(1) && !membership.isHeard());

        control.execute(() -> membership.setWithdrawn(false));
        await().atMost(TIMEOUT).until(membership::isHeard);
    }

    @Test
    void aNodeThatReturnsDoesNotWaitForItsNextHeartbeat() throws Exception {
        membership.leave().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        Membership slow = membership(Duration.ofDays(4));
        slow.join(Duration.ofDays(1)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        control.submit(() -> slow.setWithdrawn(true)).get();
        assertThat(slow.isHeard()).isFalse();

        control.execute(() -> slow.setWithdrawn(false));
        await().atMost(TIMEOUT).until(slow::isHeard);
    }
}
