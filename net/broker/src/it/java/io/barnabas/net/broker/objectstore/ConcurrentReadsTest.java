package io.barnabas.net.broker.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoreCalls;
import io.barnabas.net.broker.objectstore.PagedListTest.Cloud;
import io.barnabas.net.broker.objectstore.ScriptedProxy.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No pool in the clients of the three clouds holds back the requests of a restore. */
@Tag("cluster")
@ExtendWith(MadeUpCredentials.class)
class ConcurrentReadsTest {
    private static final int READS = ObjectStore.MAX_REQUESTS;

    @RegisterExtension
    final TestProperties properties = new TestProperties();

    @ParameterizedTest
    @EnumSource
    void allRequestsAreInFlightTogether(Cloud cloud) throws IOException {
        properties.set(AzureSecrets.KEY, "bWFkZS11cA==");
        try (ScriptedProxy server = new ScriptedProxy(Thread::startVirtualThread)) {
            CompletableFuture<Boolean> gathered = new CompletableFuture<>();
            server.script = _ -> {
                // A repeated request has the target of an earlier one.
                if (server.requests.stream()
                                .map(ScriptedProxy.Request::target)
                                .distinct()
                                .count()
                        == READS) {
                    gathered.complete(true);
                }
                gathered.completeOnTimeout(false, 30, TimeUnit.SECONDS).join();
                return Response.of(
                        206, Map.of("content-range", "bytes 0-2/3", "etag", "\"1\"", "x-ms-request-id", "1"), "abc");
            };
            ObjectStore store = StorageUrl.parse(cloud.url + "?endpoint=" + server.address())
                    .open();
            StoreCalls<Integer, String> reads = new StoreCalls<>(READS, number -> {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                store.read("object-" + number, 0, 3, bytes);
                return bytes.toString(StandardCharsets.UTF_8);
            });

            assertThat(reads.map(IntStream.range(0, READS).boxed().toList())).containsOnly("abc");
            assertThat(gathered).isCompletedWithValue(true);
        }
    }
}
