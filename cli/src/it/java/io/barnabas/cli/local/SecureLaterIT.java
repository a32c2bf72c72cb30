package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Run;
import io.barnabas.cli.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** An open cluster becomes secure and keeps its data, by the commands that the manual has for it. */
@Tag("cluster")
class SecureLaterIT {

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    @AfterEach
    void killAll() {
        LocalCluster.find(scratch.resolve("c"))
                .ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    /** As the launcher does, this sets the language: Kafka's client writes the numbers of a SCRAM login in the locale's digits. */
    @Test
    @DefaultLocale("en")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void recordsOutliveTheChange() {
        int port = ports.first();
        String address = "127.0.0.1:" + port;
        succeed("quorum bootstrap --local 3 --dir ./c --port " + port);
        succeed("topic create kept --partitions 1 --bootstrap-server " + address);
        assertThat(run("a\nb\n", "produce kept --bootstrap-server " + address).exit())
                .isZero();
        succeed("quorum stop --dir ./c");

        succeedInShell("quorum format --config c/node-1/node.properties --secure");
        for (int node = 2; node <= 3; node++) {
            String token = succeed("quorum join-token --config ./c/node-1/node.properties 127.0.0.1")
                    .strip();
            succeed("quorum format --config ./c/node-" + node + "/node.properties --join " + token);
        }
        assertThat(succeed("quorum bootstrap --local 3 --dir ./c")).contains("https://", "user admin");

        // Commands on this machine find by the address how the administrator logs in.
        String login = " --bootstrap-server " + address;
        assertThat(succeed("partition tail kept --from beginning --no-follow" + login)
                        .lines())
                .hasSize(2);
        assertThat(run("", "user add anna --save ./none/anna.properties" + login)
                        .exit())
                .isEqualTo(1);
        succeedInShell("user add reader --read kept --save reader.properties" + login);
        Run refused = run("a\n", "produce kept --client-config ./reader.properties");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("not authorized to write to kept", "barnabas acl add");
        succeed("acl add reader create topic:own" + login);
        assertThat(succeed("topic create own --client-config ./reader.properties"))
                .as("of a user who may not read its settings")
                .startsWith("Created topic own");
        succeed("bundle ./trouble.zip --client-config ./c/node-1/client.properties" + login);
        assertThat(succeed("user list" + login))
                .contains("admin")
                .as("a user whose password nobody has seen")
                .doesNotContain("anna");
    }

    /** As the users are whom services run as. */
    @Test
    void aUserWithoutAHomeCanMakeAClusterSecure() throws IOException {
        Files.writeString(
                scratch.resolve("node.properties"),
                "node.id=1\nlog.dirs=data\nquorum.voters=1@127.0.0.1:9192\nlisteners=PLAINTEXT://127.0.0.1:9092\n");

        Run run = new Shell(scratch)
                .with("XDG_CONFIG_HOME", "/dev/null")
                .run("quorum", "format", "--config", "node.properties", "--secure");

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.out()).contains("user admin, password ");
    }

    /** Runs a command as a process of its own in the scratch directory, for lines whose paths must stay relative. */
    private void succeedInShell(String line) {
        succeeded(line, new Shell(scratch).run(line.split(" ")));
    }

    /** Runs a command in this process; {@code ./} stands for the scratch directory. */
    private Run run(String input, String line) {
        return Run.with(
                input,
                Stream.of(line.split(" "))
                        .map(word -> word.startsWith("./") ? scratch + word.substring(1) : word)
                        .toArray(String[]::new));
    }

    private String succeed(String line) {
        return succeeded(line, run("", line));
    }

    private static String succeeded(String line, Run run) {
        assertThat(run.exit()).as(line + "\n" + run.out() + run.err()).isZero();
        return run.out();
    }
}
