package io.barnabas.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLogsTest {

    @TempDir
    Path directory;

    @Test
    void anInternalErrorBeforeTheLastStartFailsTheRun() throws IOException {
        Path log = Files.writeString(directory.resolve("output"), "ERROR the disk is full\n");
        Files.write(log, new byte[] {(byte) 0xc3}, StandardOpenOption.APPEND);
        assertThat(NodeLogs.internalErrorsIn(List.of(log)).passed()).isTrue();

        Files.writeString(log, "ERROR Internal error in a lane\nINFO node 1 serves\n", StandardOpenOption.APPEND);
        assertThat(NodeLogs.internalErrorsIn(List.of(log)).violations())
                .singleElement()
                .asString()
                .contains(log.toString(), "a lane");
    }

    @Test
    void aMissingLogDoesNotPass() {
        assertThat(NodeLogs.internalErrorsIn(List.of(directory.resolve("none"))).passed())
                .isFalse();
    }
}
