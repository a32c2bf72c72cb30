package io.barnabas.cli.bench.floor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The process of one node of the floor. It runs until it is killed. */
public final class FloorNode {

    private FloorNode() {}

    /** @param arguments the directory, the node's port, and for the leader the ports of its followers */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        List<Integer> followers =
                Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
        if (followers.isEmpty()) {
            FloorFollower.listen(port, directory);
        } else {
            FloorBroker.leader(port, directory, followers);
        }
        Thread.currentThread().join();
    }
}
