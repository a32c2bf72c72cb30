package io.barnabas.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.seeds.PlantsInternalError;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
@PlantsInternalError("private data")
class InternalErrorStatusTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(2);

    @Test
    void aBugOnAnEventLoopIsInTheStatusAndTheMetrics() throws IOException {
        assertThat(CLUSTER.run("status").out()).doesNotContain("internal error");

        GlobalEventExecutor.INSTANCE.execute(() -> {
            throw new NullPointerException("private data");
        });

        await().untilAsserted(() -> assertThat(CLUSTER.run("status").out())
                .containsIgnoringWhitespaces(
                        "Node 1 has had an internal error", "NullPointerException at InternalErrorStatusTest.java")
                .doesNotContain("private data"));
        try (InputStream metrics =
                URI.create(CLUSTER.openConsole()).resolve("/metrics").toURL().openStream()) {
            assertThat(metrics).asString(UTF_8).contains("barnabas_internal_errors_total 1.0");
        }
    }
}
