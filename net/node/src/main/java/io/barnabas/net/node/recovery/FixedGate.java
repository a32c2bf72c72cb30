package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import io.barnabas.net.raft.RecoveryGate;
import java.util.function.BiConsumer;

/** The gate of a command, which connects in a given epoch and hears the epochs of the nodes that refuse it. */
record FixedGate(RecoveryEpoch own, BiConsumer<Integer, RecoveryEpoch> heard) implements RecoveryGate {
    FixedGate(RecoveryEpoch own) {
        this(own, (_, _) -> {});
    }

    @Override
    public void met(int node, RecoveryEpoch other) {
        heard.accept(node, other);
    }
}
