package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.local.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The distribution as it is built: launcher, files, exit codes of a real process. */
@Tag("cluster")
class DistributionIT {

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(1);

    @TempDir
    private Path scratch;

    @Test
    void holdsWhatANodeNeeds() {
        assertThat(Shell.home().resolve("conf/node.properties")).isRegularFile();
        assertThat(Shell.home().resolve("conf/jvm.options")).isRegularFile();
        assertThat(Shell.home().resolve("lib")).isDirectoryContaining("glob:**/rocksdbjni-*.jar");
        assertThat(Shell.home().resolve("lib")).isDirectoryContaining("glob:**/kafka-clients-*.jar");
    }

    @Test
    void theLauncherRunsFromAnywhereAndThroughSymlinks() throws IOException {
        Path link =
                Files.createSymbolicLink(scratch.resolve("first"), Shell.home().resolve("bin/barnabas"));
        Path linkToLink = Files.createSymbolicLink(scratch.resolve("second"), Path.of("first"));

        Run direct = new Shell(scratch).run("--version");
        Run linked = new Shell(scratch, linkToLink).run("--version");

        assertThat(link).isSymbolicLink();
        assertThat(direct.exit()).isZero();
        assertThat(direct.out()).matches("barnabas \\d+\\.\\d+\\.\\d+\\R");
        assertThat(direct.err()).isEmpty();
        assertThat(linked).isEqualTo(direct);
    }

    @Test
    void exitCodesReachTheShell() {
        Shell shell = new Shell(scratch);

        assertThat(shell.run("--help").exit()).isZero();
        assertThat(shell.run("quorum", "stop", "--dir", "nowhere").exit()).isEqualTo(1);
        assertThat(shell.run("no-such-command").exit()).isEqualTo(2);
    }

    @Test
    void theExampleSettingsAreValid() throws IOException {
        Path config = scratch.resolve("node.properties");
        Files.copy(Shell.home().resolve("conf/node.properties"), config);
        Files.writeString(config, Files.readString(config).replace("log.dirs=../data", "log.dirs=data"));

        Run format = new Shell(scratch).run("quorum", "format", "--config", config.toString());

        assertThat(format.err()).isEmpty();
        assertThat(format.exit()).isZero();
        assertThat(scratch.resolve("data/meta.properties")).isRegularFile();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void nodesAndCommandsNeedNoTemporaryDirectory() throws IOException {
        String port = Integer.toString(ports.first());
        Files.writeString(scratch.resolve("lines"), "a record\n".repeat(100));
        Shell shell = new Shell(scratch)
                .with("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + scratch.resolve("lines/unusable"))
                .with("BARNABAS_BOOTSTRAP", "127.0.0.1:" + port);
        try {
            assertThat(shell.run("quorum", "bootstrap", "--local", "1", "--dir", "c", "--port", port)
                            .exit())
                    .isZero();
            assertThat(shell.run("topic", "create", "t", "--partitions", "1").exit())
                    .isZero();
            for (String codec : List.of("snappy", "lz4", "zstd")) {
                Run produce = shell.run("produce", "--compression", codec, "t", "lines");
                assertThat(produce.exit()).as(produce.err()).isZero();
            }
        } finally {
            assertThat(shell.run("quorum", "stop", "--dir", "c").exit()).isZero();
        }
        Run verify = shell.run("log", "verify", "c/node-1/data");
        assertThat(verify.exit()).as(verify.err()).isZero();
    }

    /** RocksDB's own way is to decompress its library at each start and to delete it at the end, which a kill prevents. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aKilledNodeLeavesNothingInTheTemporaryDirectory() throws IOException {
        Path temporary = Files.createDirectory(scratch.resolve("tmp"));
        Shell shell = new Shell(scratch).with("BARNABAS_JAVA_OPTS", "-Djava.io.tmpdir=" + temporary);

        String port = Integer.toString(ports.first());
        Run bootstrap = shell.run("quorum", "bootstrap", "--local", "1", "--dir", "killed", "--port", port);
        assertThat(bootstrap.exit()).as(bootstrap.err()).isZero();
        ProcessHandle node = ProcessHandle.of(Long.parseLong(Files.readString(scratch.resolve("killed/node-1/node.pid"))
                        .strip()))
                .orElseThrow();
        node.destroyForcibly();
        node.onExit().join();

        assertThat(scratch.resolve("killed/node-1/data/index/CURRENT")).isRegularFile();
        assertThat(temporary).isEmptyDirectory();
    }
}
