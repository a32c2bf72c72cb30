package io.barnabas.chaos.attack;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** An attack that sends the length of a large frame to the Raft ports, and never its content. */
record RaftAnnouncements() implements Attack {

    private static final int CONNECTIONS = 100;
    /** A large frame size that the metadata port allows, and one that the partition port allows. */
    private static final List<Integer> ANNOUNCED = List.of(10_000_000, 3_000_000);

    @Override
    public String does() {
        return "100 connections to each Raft port of a node introduce themselves, announce 10 or 3 MB and send nothing";
    }

    @Override
    public Effect run(Target target) throws IOException, InterruptedException {
        String clusterId = target.clusterId();
        try (Crowd crowd = new Crowd()) {
            List<InetSocketAddress> ports = target.raft(1);
            for (int server = 0; server < ports.size(); server++) {
                byte[] hello = RaftHello.frame(clusterId, 2, 1, server);
                int announced = ANNOUNCED.get(server);
                crowd.add(CONNECTIONS, ports.get(server), wire -> {
                    wire.send(hello);
                    wire.skipAnswer();
                    wire.announce(announced);
                });
            }
            Pause.of(target.pressure());
            return Effect.seen(crowd.done() + " connections were accepted");
        }
    }
}
