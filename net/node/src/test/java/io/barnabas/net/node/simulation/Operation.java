package io.barnabas.net.node.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** An ordinary operation on a partition whose replicas are on nodes 1, 2 and 3, or on the first two. Node 1 leads at first. */
record Operation(String name, int replicationFactor, Consumer<Operator> steps) {

    /** One pause keeps a stopped node in the ISR, and the other does not. */
    private static final List<Long> PAUSES_MS = List.of(2_000L, 12_000L);

    private static final List<List<Integer>> ORDERS = List.of(
            List.of(1, 2, 3), List.of(1, 3, 2), List.of(2, 1, 3), List.of(2, 3, 1), List.of(3, 1, 2), List.of(3, 2, 1));

    static final List<Operation> ALL = all();

    static Operation named(String name) {
        return ALL.stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    private static List<Operation> all() {
        List<Operation> all = new ArrayList<>();
        all.add(new Operation("nothing", 3, _ -> {}));
        for (long pauseMs : PAUSES_MS) {
            String with = " with pauses of " + pauseMs / 1_000 + " s";
            all.add(new Operation("restart of the leader" + with, 3, by -> restart(by, List.of(1), pauseMs)));
            all.add(new Operation("restart of a follower" + with, 3, by -> restart(by, List.of(2), pauseMs)));
            all.add(new Operation("rolling restart" + with, 3, by -> restart(by, List.of(1, 2, 3), pauseMs)));
            all.add(new Operation("rolling restart of a pair" + with, 2, by -> restart(by, List.of(1, 2), pauseMs)));
            for (List<Integer> order : ORDERS) {
                all.add(new Operation("full stop " + order + with, 3, by -> stopAll(by, order, pauseMs)));
            }
        }
        all.add(withNewNode("new node", 3, _ -> {}));
        all.add(withNewNode("move of the leader", 3, by -> by.reassign(4, 2, 3)));
        all.add(withNewNode("move of a follower", 3, by -> by.reassign(1, 2, 4)));
        all.add(withNewNode("move in a pair", 2, by -> by.reassign(4, 2)));
        all.add(withNewNode("decommission of the leader", 3, by -> by.decommission(1, 4, 2, 3)));
        all.add(withNewNode("decommission of a follower", 3, by -> by.decommission(3, 1, 2, 4)));
        all.add(withNewNode("replication factor from 3 to 4", 3, by -> by.reassign(1, 2, 3, 4)));
        all.add(new Operation("replication factor from 2 to 3", 2, by -> by.reassign(1, 2, 3)));
        all.add(new Operation("replication factor from 3 to 2", 3, by -> by.reassign(1, 2)));
        all.add(new Operation("replication factor from 3 to 2 without the leader", 3, by -> by.reassign(2, 3)));
        return List.copyOf(all);
    }

    private static Operation withNewNode(String name, int replicationFactor, Consumer<Operator> steps) {
        return new Operation(name, replicationFactor, by -> {
            by.startAndAwait(4);
            steps.accept(by);
        });
    }

    private static void restart(Operator by, List<Integer> nodes, long pauseMs) {
        for (int node : nodes) {
            by.stop(node);
            by.pause(pauseMs);
            by.startAndAwait(node);
        }
    }

    /** The nodes return in the order of their stops, so the one with the least comes first. */
    private static void stopAll(Operator by, List<Integer> order, long pauseMs) {
        for (int node : order) {
            by.stop(node);
            by.pause(node == order.getFirst() ? pauseMs : 1_000);
        }
        for (int node : order) {
            by.start(node);
            by.pause(2_000);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
