package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.Run;
import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.shared.KnownClusters;
import io.barnabas.net.admin.report.NodeContact;
import io.barnabas.net.node.JoinOffer;
import io.barnabas.net.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joins a node that runs in this process; {@code StartJoinIT} runs the command. */
@Tag("cluster")
class NodeJoinTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(1);

    @AutoClose
    private final ReservedPorts chosen = ReservedPorts.none();

    @TempDir
    private Path scratch;

    private final List<String> warnings = new ArrayList<>();

    @Test
    void aNewNodeTakesOverTheSettingsOfTheClusterButNoSecrets() throws Exception {
        LocalNode first = found(
                false, "log.retention.hours=-1\nbroker.rack=a\ndelegation.token.secret.key=not-for-others-1234\n");
        try (Node _ = Node.start(first.config())) {
            LocalNode second = join("b", first, Optional.empty());

            assertThat(second.id()).isEqualTo(2);
            assertThat(second.config().broker().explicit())
                    .containsEntry("log.retention.hours", "-1")
                    .doesNotContainKeys("broker.rack", "delegation.token.secret.key");
            assertThat(second.addresses()).doesNotHaveDuplicates().doesNotContainAnyElementsOf(first.addresses());
            assertThat(warnings).singleElement().asString().contains("delegation.token.secret.key");
        }
    }

    @Test
    void onlyANodeThatWasNeverAdmittedIsDiscarded() throws Exception {
        LocalNode first = found(false, "");
        try (Node _ = Node.start(first.config())) {
            LocalNode admitted = join("b", first, Optional.empty());
            Node.start(admitted.config()).close();
            chosen.close();
            LocalNode neverStarted = join("b", first, Optional.empty());
            assertThat(neverStarted.addresses()).doesNotContainAnyElementsOf(admitted.addresses());
            Path draft = Files.createDirectory(scratch.resolve("b").resolve(NodeJoin.DRAFT));
            Files.writeString(draft.resolve(LocalNode.SETTINGS), "node.id=");

            NodeJoin.discardUnfinished(scratch.resolve("b"));

            assertThat(LocalCluster.find(scratch.resolve("b")).orElseThrow().nodes())
                    .containsExactly(admitted);
            LocalNode elsewhere = join("c", first, Optional.empty());
            assertThat(elsewhere.id()).isEqualTo(4);
            assertThat(elsewhere.port()).as("the port of a node that is down").isNotEqualTo(admitted.port());

            Files.createDirectories(elsewhere.config().logDirs().getFirst().resolve("partitions/a-replica"));
            NodeJoin.discardUnfinished(scratch.resolve("c"));
            assertThat(elsewhere.home())
                    .as("a node that has lost its mark, but has a replica")
                    .exists();
        }
    }

    @Test
    void aRefusedJoinTakesNoIdAndLeavesNoNode() throws Exception {
        LocalNode first = found(false, "");
        LocalCluster.create(scratch.resolve("other"), 1, 20_400);
        try (Node _ = Node.start(first.config())) {
            assertThat(refusal("b", first, "--host", "192.0.2.1", "--insecure"))
                    .contains("talk to each other on loopback", "--host");
            assertThat(refusal("b", first, "--port", Integer.toString(first.port())))
                    .contains("is taken");
            assertThat(refusal("other", first)).contains("choose another --dir");

            assertThat(LocalCluster.find(scratch.resolve("b"))).isEmpty();
            assertThat(join("b", first, Optional.empty()).id()).isEqualTo(2);
        }
    }

    @Test
    void aSecureClusterIsJoinedWithItsTokenOnly() throws Exception {
        LocalNode first = found(true, "super.users=User:admin;User:anna\n");
        Optional<JoinToken> token =
                LocalCluster.find(scratch.resolve("a")).orElseThrow().invite(LocalCluster.HOST);
        try (Node _ = Node.start(first.config())) {
            assertThat(refusal("b", first)).contains("--token");
            Path file = Files.writeString(
                    scratch.resolve("token"), token.orElseThrow().encode() + "\n");
            assertThat(refusal("b", first, "--token-file", file.toString(), "--host", "127.0.0.2"))
                    .contains("the join token is for 127.0.0.1");
            NodeContact contact = JoinTarget.at(first.address(), token, TIMEOUT).contact();
            assertThat(contact.clusterId()).as("for a client without a login").isEmpty();
            assertThatThrownBy(() -> JoinOffer.request(contact, token.get().clusterId(), Optional.empty()))
                    .isInstanceOf(IOException.class);

            LocalNode second = join("b", first, token);

            assertThat(second.id()).isEqualTo(2);
            assertThat(warnings).isEmpty();
            assertThat(second.config().clients().access().superUsers()).contains("User:anna");
            assertThat(KnownClusters.find(second.address().toString()))
                    .hasValue(scratch.resolve("a/client.properties"));
            // Returns once the node has registered.
            Node.start(second.config()).close();

            LocalNode third = join("a", first, token);
            assertThat(scratch.resolve("a/client.properties"))
                    .content()
                    .contains("bootstrap.servers=" + first.address() + "," + third.address() + "\n");
        }
    }

    private LocalNode found(boolean secure, String settings) throws IOException {
        LocalNode first = LocalCluster.create(scratch.resolve("a"), 1, ports.first(), secure, Site.LOOPBACK)
                .node(1);
        Files.writeString(first.settings(), settings, StandardOpenOption.APPEND);
        return first;
    }

    private LocalNode join(String directory, LocalNode through, Optional<JoinToken> token) {
        JoinTarget target = JoinTarget.at(through.address(), token, TIMEOUT);
        return new NodeJoin(scratch.resolve(directory), target, token, Site.LOOPBACK, OptionalInt.empty())
                .prepare(chosen, warnings::add);
    }

    private String refusal(String directory, LocalNode through, String... options) {
        List<String> line = new ArrayList<>(List.of(
                "start",
                "--join",
                through.address().toString(),
                "--dir",
                scratch.resolve(directory).toString()));
        line.addAll(List.of(options));
        Run run = Run.of(line.toArray(String[]::new));
        assertThat(run.exit()).as(run.err()).isEqualTo(1);
        return run.err();
    }
}
