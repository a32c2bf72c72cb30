package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.barnabas.net.tls.Authority;
import io.barnabas.net.tls.Certificates;
import io.barnabas.seeds.OwnPorts;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The open connections between two nodes while their CA is replaced. Node 2 delays its answer to node 1. */
@Tag("cluster")
class CaReplacementTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Authority old = Authority.create("old");
    private final Authority next = Authority.create("next");
    private final BlockingQueue<CompletableFuture<ByteBuffer>> unanswered = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    private Node caller;
    private Node callee;

    private final class Node {
        private final int port = OwnPorts.take(1).getFirst();
        private final Certificates certificates = new Certificates();
        private final Set<ChannelPipeline> connections = ConcurrentHashMap.newKeySet();
        private final RaftTls files;
        private final ReplicaLinks links;

        Node(String id) throws IOException {
            Path identity = directory.resolve(id + ".pem");
            files = new RaftTls(identity, identity, directory.resolve(id + "-ca.pem"));
            trust(old, next);
            certify(old);
            RaftTransport transport = new RaftTransport(
                    LocalServers.config(id, port, Optional.of(files)),
                    (pipeline, _, _, _) -> connections.add(pipeline));
            transport.tlsContexts().forEach(certificates::add);
            links = new ReplicaLinks(transport);
            links.start(new ReplicaLinksTest.Listener());
        }

        void trust(Authority... cas) throws IOException {
            write(files.trusted(), Stream.of(cas).map(ca -> ca.own().chain()).collect(Collectors.joining()));
        }

        void certify(Authority ca) throws IOException {
            Authority.Issued issued = ca.issue("node", List.of(), Duration.ofDays(90));
            write(files.privateKey(), issued.chain() + issued.key());
        }

        private void write(Path file, String text) throws IOException {
            Files.writeString(file, text);
            certificates.reload();
            certificates.reload();
        }
    }

    @BeforeEach
    void connect() throws IOException {
        caller = new Node("1");
        callee = new Node("2");
        callee.links.answer((_, _) -> {
            CompletableFuture<ByteBuffer> answer = new CompletableFuture<>();
            unanswered.add(answer);
            return answer;
        });
        caller.links.address(2, "127.0.0.1:" + callee.port);
        awaitGeneration(1);
    }

    @AfterEach
    void close() {
        caller.links.close();
        callee.links.close();
    }

    @Test
    void noStepFailsACall() throws Exception {
        CompletableFuture<ByteBuffer> call = call();
        caller.certify(next);
        awaitGeneration(2);
        assertAnswered(call);

        call = call();
        callee.certify(next);
        awaitGeneration(3);
        assertAnswered(call);

        call = call();
        caller.trust(next);
        callee.trust(next);
        assertAnswered(call);
        await().atMost(TIMEOUT)
                .until(() -> caller.connections.stream()
                                .filter(one -> one.channel().isOpen())
                                .count()
                        == 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theConnectionsOfARetiredNodeEndInBothDirections(boolean isCallerRetired) throws Exception {
        Node staying = isCallerRetired ? callee : caller;
        staying.certify(next);
        awaitGeneration(2);
        CompletableFuture<ByteBuffer> call = call();

        staying.trust(next);

        assertThatThrownBy(call::join).hasMessageContaining("broke");
        assertThatThrownBy(() -> ask().join()).hasCauseInstanceOf(ConnectException.class);
    }

    @Test
    void aCertificateThatThePeerRejectsLeavesTheOldConnectionInUse() throws Exception {
        callee.trust(old);
        caller.certify(next);
        assertAnswered(call());

        callee.trust(old, next);
        awaitGeneration(2);
    }

    @Test
    void aFailedHandshakeIsLoggedOnlyAsTheReasonOfTheAttempt() throws Exception {
        caller.certify(next);
        awaitGeneration(2);
        Logger logger = (Logger) LoggerFactory.getLogger(LinkOpener.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        try {
            CompletableFuture<ByteBuffer> call = call();
            caller.trust(next);
            assertThatThrownBy(call::join).hasMessageContaining("broke");
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThatThrownBy(() -> ask().join()).hasMessageContaining("TLS handshake failed"));
        } finally {
            logger.detachAppender(log);
        }

        // Two reasons that take turns would be logged again for every attempt.
        assertThat(log.list)
                .map(ILoggingEvent::getFormattedMessage)
                .filteredOn(line -> line.contains(":" + callee.port))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("cannot reach node 2"));
    }

    @Test
    void aNodeKeepsTrustingTheCaOfItsOwnCertificate() throws Exception {
        CompletableFuture<ByteBuffer> call = call();

        callee.trust(next);

        assertAnswered(call);
        assertThat(callee.certificates.isCurrent()).isFalse();
        assertThat(callee.certificates.complaints()).singleElement().asString().contains("none of the trusted CAs");
    }

    /** Waits until each of the caller's three links has connected this often. */
    private void awaitGeneration(int count) {
        await().atMost(TIMEOUT).until(() -> caller.connections.size() >= 3 * count);
    }

    private CompletableFuture<ByteBuffer> ask() {
        return caller.links.ask(2, "127.0.0.1:" + callee.port, ByteBuffer.allocate(1), TIMEOUT);
    }

    /** Returns a call that has arrived. */
    private CompletableFuture<ByteBuffer> call() {
        CompletableFuture<ByteBuffer> call = ask();
        await().atMost(TIMEOUT).until(() -> !unanswered.isEmpty());
        return call;
    }

    private void assertAnswered(CompletableFuture<ByteBuffer> call) {
        unanswered.remove().complete(ByteBuffer.allocate(7));
        assertThat(call.join().remaining()).isEqualTo(7);
    }
}
