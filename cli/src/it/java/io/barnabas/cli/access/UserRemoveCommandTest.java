package io.barnabas.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@ExtendWith(AsciiDigits.class)
class UserRemoveCommandTest {
    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(1);

    @Test
    void administratorsReplaceEachOtherButDoNotLockThemselvesOut(@TempDir Path scratch) throws Exception {
        LocalCluster cluster = LocalCluster.create(scratch.resolve("c"), 1, ports.first(), true);
        Path admin = cluster.clientSettings();
        Path second = scratch.resolve("second.properties");
        try (Node _ = Node.start(NodeConfig.read(cluster.node(1).settings()))) {
            assertThat(as(admin, 1, "user", "remove", "admin")).contains("lock yourself out", "nothing was changed");

            as(admin, 0, "user", "add", "second", "--read", "orders", "--save", second.toString());
            as(admin, 0, "acl", "add", "second", "all", "cluster");
            assertThat(as(second, 1, "user", "remove", "second", "--yes")).contains("nothing was changed");

            as(second, 0, "user", "remove", "admin");
            as(second, 0, "user", "add", "admin", "--save", admin.toString());
            assertThat(as(admin, 0, "user", "remove", "second"))
                    .contains("Removed second and 2 ACLs", "Removed ACL: second may read topic:orders");
            assertThat(as(admin, 0, "acl", "list")).doesNotContain("second");

            as(admin, 0, "user", "remove", "admin", "--yes");
        }
    }

    @Test
    void anAclThatIsAddedDuringTheConfirmationIsRemovedToo(@TempDir Path scratch) throws Exception {
        LocalCluster cluster = LocalCluster.create(scratch.resolve("c"), 1, ports.first(), true);
        Path admin = cluster.clientSettings();
        try (Node _ = Node.start(NodeConfig.read(cluster.node(1).settings()))) {
            as(admin, 0, "user", "add", "second", "--read", "orders", "--save", scratch + "/second.properties");
            // Without a terminal, the confirmation only names the cluster.
            StringWriter err = new StringWriter() {
                @Override
                public void write(String text, int offset, int length) {
                    if (text.startsWith("Cluster: ")) {
                        as(admin, 0, "acl", "add", "second", "read", "topic:payments");
                    }
                }
            };

            Run run = Run.of(err, "user", "remove", "second", "--client-config", admin.toString());

            assertThat(run.out()).contains("Removed ACL: second may read topic:payments");
            assertThat(as(admin, 0, "acl", "list")).doesNotContain("second");
        }
    }

    private static String as(Path login, int exit, String... words) {
        Run run = Run.of(Stream.concat(Stream.of(words), Stream.of("--client-config", login.toString()))
                .toArray(String[]::new));
        assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(exit);
        return run.out() + run.err();
    }
}
