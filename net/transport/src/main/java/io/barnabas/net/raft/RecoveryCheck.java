package io.barnabas.net.raft;

import io.barnabas.metadata.rules.identity.RecoveryEpoch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the recovery epochs of the two ends of a connection. The hello carries that of the node that connects. The answer
 * carries that of the other: a welcome as its last field, a refusal as its last line. A node of an earlier release welcomes any
 * epoch without naming its own, so the node that connects checks too.
 */
record RecoveryCheck(RecoveryGate gate) {

    private static final String LAST_LINE = "\nrecovery epoch ";

    /** Returns the fields of a hello with this node's epoch. */
    Map<Byte, String> withEpoch(Map<Byte, String> fields) {
        RecoveryEpoch own = gate.own();
        Map<Byte, String> all = new HashMap<>(fields);
        if (!own.equals(RecoveryEpoch.NONE)) {
            all.put(Hello.RECOVERY, own.text());
        }
        return all;
    }

    /** Returns a welcome with this node's epoch. */
    Welcome withEpoch(Welcome welcome) {
        RecoveryEpoch own = gate.own();
        return new Welcome(
                welcome.address(),
                welcome.process(),
                welcome.members(),
                own.isRecovered() ? own.text() : "",
                welcome.newestLevel());
    }

    /** Returns why a hello is refused; empty when its epoch is this node's. */
    Optional<String> refusal(Hello hello) {
        return mismatch(hello.from(), hello.fields().getOrDefault(Hello.RECOVERY, ""));
    }

    /** Returns a refusal as it is sent, with the epoch of this node. */
    String withEpoch(String refusal) {
        return refusal + LAST_LINE + gate.own().text();
    }

    /** Returns why a welcome of a node is not accepted; empty when its epoch is this node's. */
    Optional<String> refusal(String node, Welcome welcome) {
        return mismatch(node, welcome.recovery());
    }

    /** Notes the epoch in the refusal by a node, if it has one, and returns the reason alone. */
    String refused(String node, String text) {
        int line = text.lastIndexOf(LAST_LINE);
        if (line < 0) {
            return text;
        }
        mismatch(node, text.substring(line + LAST_LINE.length()));
        return text.substring(0, line);
    }

    private Optional<String> mismatch(String node, String epoch) {
        RecoveryEpoch own = gate.own();
        Optional<RecoveryEpoch> other = epoch.isEmpty() ? Optional.of(RecoveryEpoch.NONE) : RecoveryEpoch.parse(epoch);
        if (other.isEmpty()) {
            return Optional.of("its recovery epoch cannot be read");
        }
        if (gate.admits(other.get())) {
            return Optional.empty();
        }
        if (node.matches("\\d{1,9}")) {
            gate.met(Integer.parseInt(node), other.get());
        }
        return Optional.of("a recovery of the metadata quorum separates the two nodes: node " + node + " has seen "
                + other.get() + ", and its peer " + own);
    }
}
