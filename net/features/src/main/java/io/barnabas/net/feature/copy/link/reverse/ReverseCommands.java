package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.reverse.rules.Blocked;
import io.barnabas.tasks.Waits;
import java.io.IOException;

/** Changes the metadata for a reverse. */
final class ReverseCommands {

    private ReverseCommands() {}

    /** Proposes a command, and returns when this node has applied it. */
    static void propose(MetadataQuorum quorum, MetadataCommand command) throws IOException {
        if (Waits.IO.get(quorum.propose(command), Causes.failing("the metadata quorum does not respond"))
                instanceof CommandResult.Refused refused) {
            throw new Blocked(refused.message());
        }
    }
}
