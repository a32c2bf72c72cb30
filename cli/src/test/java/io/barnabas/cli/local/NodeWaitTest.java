package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ProgressWait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeWaitTest {

    @TempDir
    private Path directory;

    @Test
    void itWaitsUntilNoneIsLeft() throws IOException {
        NodeProcess one = node(1, true, "");
        NodeProcess two = node(2, true, "");
        Deque<List<NodeProcess>> answers = new ArrayDeque<>(List.of(List.of(one, two), List.of(two), List.of()));

        wait(ProgressWait.USUAL).until(answers::pop);

        assertThat(answers).isEmpty();
    }

    @Test
    void whenTheLimitHasPassedTheMessageHasTheEndOfEachLog() throws IOException {
        NodeProcess one = node(1, true, "reads the log\nstill reads\n");
        NodeProcess three = node(3, true, "x".repeat(20_000) + "\nwaits for node 1\n");

        assertThatThrownBy(() -> wait(Duration.ZERO).until(() -> List.of(one, three)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageStartingWith("nodes 1, 3 do not serve after 0 s")
                .hasMessageContainingAll(
                        one.log() + " ends with:\nreads the log\nstill reads",
                        three.log() + " ends with:\n",
                        "\nwaits for node 1");
    }

    @Test
    void theEndOfANodeEndsTheWait() throws IOException {
        NodeProcess dead = node(2, false, "cannot read ca.pem\n");

        assertThatThrownBy(() -> wait(ProgressWait.USUAL).until(() -> List.of(dead)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("node 2 stopped while starting; " + dead.log() + " ends with:\ncannot read ca.pem");
    }

    private static NodeWait wait(Duration limit) {
        return new NodeWait(new ProgressWait(limit, word -> {}));
    }

    private NodeProcess node(int id, boolean isRunning, String log) throws IOException {
        Path file = Files.writeString(directory.resolve("node-" + id + ".log"), log);
        ProcessHandle process = isRunning
                ? ProcessHandle.current()
                : NodeProcess.launch(List.of("true"), Map.of(), file)
                        .onExit()
                        .join()
                        .toHandle();
        return new NodeProcess(
                id, new InetSocketAddress(LocalCluster.HOST, 0), () -> false, () -> false, file, process);
    }
}
