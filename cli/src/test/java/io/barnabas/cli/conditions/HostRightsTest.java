package io.barnabas.cli.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that root of a user namespace can do what a run needs, without affecting the host. Needs user namespaces. */
class HostRightsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @Test
    void makesNetworksAndMountsOfWhichTheHostKnowsNothing() {
        assumeTrue(HostRights.mayBecomeRoot());

        String said = HostCommand.run(
                HostRights.asRoot(
                        List.of(
                                "sh",
                                "-c",
                                "id -u; ip netns add of-a-test; ip netns list; mount -t tmpfs of-a-test /mnt; cat /proc/mounts")),
                TIMEOUT);

        assertThat(said.lines()).startsWith("0", "of-a-test").anyMatch(line -> line.startsWith("of-a-test /mnt"));
        assertThat(HostCommand.run("ip", "netns", "list")).doesNotContain("of-a-test");
        assertThat(HostCommand.run("cat", "/proc/mounts")).doesNotContain("of-a-test");
    }
}
