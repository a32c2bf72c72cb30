package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import java.io.IOException;
import java.util.Map;

/** The node that has given the present order. */
interface Node {
    Answer ask(ConverterMessages.Report question) throws IOException;

    /** Fails unless the order still holds, and the cluster owns the remote storage. */
    default void requirePermission(boolean deletes, Map<Integer, Long> readFrom) throws IOException {
        String refusal =
                ask(new ConverterMessages.Permission(deletes, readFrom)).refusal();
        if (!refusal.isEmpty()) {
            throw new IOException(refusal);
        }
    }
}
