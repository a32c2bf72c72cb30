package io.barnabas.net.node.recovery;

import io.barnabas.net.node.recovery.rules.Loss;
import java.util.List;

/** Hears how a node finishes a recovery. The node's log has the same. */
public interface RecoveryProgress {

    RecoveryProgress NONE = new RecoveryProgress() {};

    /** The recovery waits for something, such as "node 2, which has not come back". */
    default void waitsFor(String what) {}

    /** The recovery has done something that the operator should know; a sentence. */
    default void did(String what) {}

    /**
     * The recovery is finished, and the nodes serve clients.
     *
     * @param failures a sentence for each partition that cannot commit
     */
    default void finished(int partitions, List<String> failures, List<Loss> losses) {}
}
