package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A source loses a change of its metadata, and none of its records. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
class RecoveredSourceTest {

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.withLogins(3);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(1);

    @Test
    void theStandbyKeepsWhatTheSourceLacksUntilItsSettingsAreConfirmed() throws Exception {
        STANDBY.succeed("link create paris --from " + SOURCE.bootstrap());
        SOURCE.nodes().stop(1);
        eventually(() -> SOURCE.succeed("acl add anna read topic:orders"));
        eventually(() -> assertThat(STANDBY.succeed("acl list")).contains("anna"));
        SOURCE.nodes().stopAll();

        Path settings = SOURCE.files().node(1).settings();
        Run recovery = Run.of("quorum", "recover", "--config", settings.toString(), "--yes");
        assertThat(recovery.exit()).as("%s", recovery).isZero();
        SOURCE.nodes().start(1);
        eventually(
                () -> assertThat(STANDBY.run("link status paris").out()).contains("These ACLs were deleted", "anna"));
        assertThat(STANDBY.succeed("acl list")).contains("anna");

        SOURCE.succeed("quorum confirm-settings --yes");
        eventually(() -> assertThat(STANDBY.succeed("acl list")).doesNotContain("anna"));
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(check);
    }
}
