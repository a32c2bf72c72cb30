package io.barnabas.net.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.Login;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HTTP as clients other than browsers speak it. */
class ExchangeTest {

    private HttpListener listener;

    @BeforeEach
    void bind() throws IOException {
        listener = HttpListener.bind("127.0.0.1", 0, HttpEncryption.NONE, () -> "the node reads its logs");
    }

    @AfterEach
    void close() {
        listener.close();
    }

    private static String get(String path, String version, String... headers) {
        return "GET " + path + " HTTP/" + version + "\r\n" + String.join("", headers) + "\r\n";
    }

    /** All that comes until the connection ends. */
    private String answers(String requests) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", listener.port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Echoes paths; what is asked for {@code /slow} waits until something else is answered, or for ever. */
    private static final class Echo implements Front {
        private final CountDownLatch other = new CountDownLatch(1);
        private final Semaphore turns = new Semaphore(1, true);

        @Override
        public Login admit(String path, HttpHeaders headers, InetSocketAddress remote) {
            return Login.known(Identity.ANONYMOUS);
        }

        @Override
        public Reply answer(PageRequest request) throws RefusedException, InterruptedException {
            return switch (request.path()) {
                case "/slow" -> {
                    boolean overtaken = other.await(200, TimeUnit.MILLISECONDS);
                    yield Reply.text(200, overtaken ? "overtaken" : "slow");
                }
                case "/endless" ->
                    new Reply.Document("text/plain", turns, out -> {
                        other.countDown();
                        while (true) {
                            out.write(new byte[1_000]);
                        }
                    });
                case "/document" ->
                    new Reply.Document("text/plain", turns, out -> out.write("whole".getBytes(StandardCharsets.UTF_8)));
                case "/stream" ->
                    new Reply.Stream("text/plain", out -> out.write("piece".getBytes(StandardCharsets.UTF_8)));
                default -> {
                    other.countDown();
                    yield Reply.text(
                            200,
                            request.path()
                                    + request.query("contains").orElse("").length());
                }
            };
        }
    }

    @Test
    void aNodeThatStartsLivesAndIsNotReady() throws IOException {
        assertThat(answers(get("/health/live", "1.0")))
                .startsWith("HTTP/1.0 200")
                .endsWith("live\n");
        assertThat(answers(get("/health/ready", "1.0")))
                .startsWith("HTTP/1.0 503")
                .endsWith("the node reads its logs\n");
        assertThat(answers(get("/metrics", "1.0"))).startsWith("HTTP/1.0 503");
    }

    @Test
    void requestsInOnePieceAreAnsweredInTheirOrder() throws IOException {
        listener.show(new Echo());
        String all = answers(get("/slow", "1.1") + get("/a", "1.1") + get("/b", "1.1", "Connection: close\r\n"));
        assertThat(all.lines().filter(line -> line.equals("slow") || line.startsWith("/")))
                .containsExactly("slow", "/a0", "/b0");
    }

    @Test
    void unreadableInputIsNamedInTheError() throws IOException {
        listener.show(new Echo());
        assertThat(answers(get("/?contains=" + "x".repeat(50_000), "1.1", "Connection: close\r\n")))
                .endsWith("/50000\n");
        assertThat(answers(get("/?contains=" + "x".repeat(70_000), "1.1"))).contains(" 414 ");
        assertThat(answers(get("/", "1.1", "X: " + "x".repeat(40_000) + "\r\n")))
                .contains(" 431 ");
        assertThat(answers("nonsense\r\n\r\n")).contains(" 400 ");
    }

    @Test
    void aBodyThatIsTooLargeIsRejectedWithTheLimit() throws IOException {
        String post = "POST / HTTP/1.1\r\nContent-Length: 5000000\r\nConnection: close\r\n";
        assertThat(List.of(answers(post + "\r\n"), answers(post + "Expect: 100-continue\r\n\r\n")))
                .allMatch(answer -> answer.contains(" 413 ") && answer.endsWith("the limit is 4194304 bytes\n"));
    }

    @Test
    @Tag("cluster")
    void aClientThatDoesNotReadADocumentLosesItsTurn() throws IOException, InterruptedException {
        Echo pages = new Echo();
        listener.show(pages);
        try (Socket stalled = new Socket("127.0.0.1", listener.port())) {
            stalled.getOutputStream().write(get("/endless", "1.1").getBytes(StandardCharsets.US_ASCII));
            assertThat(pages.other.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(answers(get("/document", "1.0"))).endsWith("whole");
        }
    }

    @Test
    void aDocumentIsForwardedWholeOrNotAtAll() throws IOException {
        Semaphore turns = new Semaphore(1);
        assertThat(OtherNodes.answer(new Reply.Document("text/plain", turns, out -> out.write(new byte[100])))
                        .getBody()
                        .size())
                .isEqualTo(100);
        assertThat(OtherNodes.answer(new Reply.Document("text/plain", turns, out -> out.write(new byte[5 << 20])))
                        .getStatus())
                .isEqualTo(502);
    }

    @Test
    void aClientOfTheOldVersionGetsNoChunks() throws IOException {
        listener.show(new Echo());
        assertThat(answers(get("/stream", "1.0", "Accept-Encoding: gzip\r\n")))
                .doesNotContainIgnoringCase("chunked")
                .endsWith("\r\n\r\npiece");
        assertThat(answers(get("/stream", "1.1", "Connection: close\r\n"))).containsIgnoringCase("chunked");
    }
}
