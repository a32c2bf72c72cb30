package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.node.settings.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapServersTest {

    @Test
    void liveNodesOfDifferentRacksComeFirst() {
        List<Node> nodes = List.of(
                new Node(5, "e", 5, "west", false),
                new Node(1, "a", 1, "north", true),
                new Node(2, "b", 2, "east", false),
                new Node(3, "c", 3, "east", false),
                new Node(4, "d", 4, "east", false));

        assertThat(BootstrapServers.of(nodes)).isEqualTo("b:2,e:5,c:3");
    }

    @Test
    void aNodeThatIsDownIsListedIfThereIsNoOther() {
        assertThat(BootstrapServers.of(List.of(new Node(1, "a", 1, null, true), new Node(2, "::1", 2))))
                .isEqualTo("[::1]:2,a:1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "b        | 2@b:9192                                     | b:9092",
                "b        | 1@a:9192,2@b:9192,3@c:9192,4@d:9192,5@e:9192 | b:9092,a:9092,c:9092",
                "b.public | 1@a:9192,2@b:9192,3@c:9192                   | b.public:9092",
                "b        | 1@a:9190,2@b:9192,3@c:9194                   | b:9092",
                "b        | 1@b:9190,2@b:9192,3@b:9194                   | b:9092",
            })
    void otherVotersAreListedOnlyIfTheMachinesLookAlike(
            String host, String voters, String servers, @TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("node.properties"), """
                node.id=2
                log.dirs=data
                insecure.listeners=true
                listeners=PLAINTEXT://0.0.0.0:9092
                advertised.listeners=PLAINTEXT://%s:9092
                quorum.voters=%s
                """.formatted(host, voters));

        NodeConfig node = NodeConfig.read(file, _ -> {});

        assertThat(BootstrapServers.of(
                        node.nodeId(), node.clientAddress(), node.raft().voters()))
                .isEqualTo(servers);
    }
}
