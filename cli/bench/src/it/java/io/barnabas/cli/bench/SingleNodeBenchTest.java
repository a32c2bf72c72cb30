package io.barnabas.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
class SingleNodeBenchTest {

    @RegisterExtension
    static final ClusterFixture NODE = ClusterFixture.ofOneNode();

    @Test
    @Timeout(120)
    void theStreamsApplicationRunsOnFewerThanThreeNodes() {
        Run run = Run.of(
                "bench",
                "streams",
                "--records",
                "2000",
                "--partitions",
                "1",
                "--replication-factor",
                "1",
                "--guarantee",
                "at_least_once",
                "--bootstrap-server",
                NODE.bootstrap());

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.out()).contains("processed");
    }
}
