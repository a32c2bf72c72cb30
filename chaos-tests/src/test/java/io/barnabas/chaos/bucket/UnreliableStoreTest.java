package io.barnabas.chaos.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.chaos.bucket.UnreliableStore.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each fault as a node and the server see it. The server's ETag is the content of the object. */
class UnreliableStoreTest {
    private static final Duration GAP = Duration.ofMillis(300);
    private static final String SEGMENT = "run/0/a.segment";
    private static final String MANIFEST = "run/0/manifest";

    private final Map<String, String> stored = new ConcurrentSkipListMap<>();
    private HttpServer server;
    private UnreliableStore store;
    private long nowNs;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
        store = new UnreliableStore(server.getAddress(), () -> nowNs);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        String key = exchange.getRequestURI().getPath().replaceFirst("/chaos/?", "");
        String old = stored.get(key);
        String ifMatch = exchange.getRequestHeaders().getFirst("If-Match");
        String content = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (query != null) {
            String prefix = query.substring(query.indexOf("prefix=") + "prefix=".length());
            answer(
                    exchange,
                    200,
                    stored.keySet().stream()
                            .filter(name -> name.startsWith(prefix))
                            .map(name -> "<Key>" + name + "</Key>")
                            .collect(Collectors.joining()));
        } else if (exchange.getRequestMethod().equals("GET")) {
            exchange.getResponseHeaders().set("ETag", String.valueOf(old));
            answer(exchange, old == null ? 404 : 200, old == null ? "" : old);
        } else if (ifMatch == null
                ? old != null && exchange.getRequestHeaders().containsKey("If-None-Match")
                : !ifMatch.equals(old)) {
            answer(exchange, 412, "");
        } else {
            stored.put(key, content);
            answer(exchange, 200, "");
        }
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static HttpMessage put(String key, String content) {
        return HttpMessage.unsigned("PUT", "/chaos/" + key, content.getBytes(StandardCharsets.UTF_8));
    }

    private String listing() throws IOException {
        HttpMessage request = HttpMessage.unsigned("GET", "/chaos?list-type=2&prefix=run%2F0%2F", new byte[0]);
        return new String(store.serve(request).body(), StandardCharsets.UTF_8);
    }

    @Test
    void writesDuringASwapAreSeenOnlyInItsGaps() throws IOException {
        CompletableFuture<String> hit = store.swap(Request.SEGMENT_UPLOAD, GAP, 2);
        store.serve(put(MANIFEST, "m"));
        assertThat(hit).isNotDone();

        assertThat(store.serve(put(SEGMENT, "records")).isSuccess()).isTrue();
        List<String> listings = new ArrayList<>();
        for (int phase = 0; phase < 5; phase++) {
            listings.add(listing().replaceAll("</?Key>", ""));
            nowNs += GAP.toNanos();
        }

        assertThat(hit).isDone();
        assertThat(listings).containsExactly(SEGMENT, MANIFEST, SEGMENT, MANIFEST, MANIFEST);
        assertThat(store.directories()).containsExactly("run/0/");
    }

    @Test
    void aDroppedUploadIsAcknowledgedWithTheETagOfItsContent() throws IOException {
        CompletableFuture<String> hit = store.drop(Request.SEGMENT_UPLOAD);

        assertThat(store.serve(put(SEGMENT, "abc")).header("ETag")).contains("\"900150983cd24fb0d6963f7d28e17f72\"");
        assertThat(hit).isDone();
        assertThat(stored).isEmpty();

        store.serve(put(SEGMENT, "abc"));
        assertThat(stored).containsEntry(SEGMENT, "abc");
    }

    @Test
    void aShortUploadNeverReplacesAWholeSegment() throws IOException {
        stored.put(SEGMENT, "0123456789");
        CompletableFuture<String> hit = store.shorten(Request.SEGMENT_UPLOAD, 50);

        assertThat(store.serve(put(SEGMENT, "0123456789")).isSuccess()).isTrue();
        assertThat(hit).isNotDone();
        assertThat(store.serve(put("run/0/b.segment", "0123456789")).isSuccess())
                .isTrue();

        assertThat(stored).isEqualTo(Map.of(SEGMENT, "0123456789", "run/0/b.segment", "01234"));
    }

    @Test
    void aConditionThatDoesNotHoldIsNeverAcknowledged() throws IOException {
        stored.put(MANIFEST, "v2");
        List<CompletableFuture<String>> hits =
                List.of(store.drop(Request.MANIFEST_UPLOAD), store.shorten(Request.MANIFEST_UPLOAD, 50));

        for (int i = 0; i < 2; i++) {
            assertThat(store.serve(put(MANIFEST, "v3").withHeader("If-Match", "v1"))
                            .isSuccess())
                    .isFalse();
        }
        assertThat(hits).noneMatch(CompletableFuture::isDone);
        for (int i = 0; i < 2; i++) {
            assertThat(store.serve(put(MANIFEST, "v3").withHeader("If-Match", "v2"))
                            .isSuccess())
                    .isTrue();
        }

        assertThat(hits).allMatch(CompletableFuture::isDone);
        assertThat(stored).containsEntry(MANIFEST, "v");
    }
}
