package io.barnabas.net.feature.copy.link.control;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.FencedPlacement;
import io.barnabas.metadata.rules.HistoryCause;
import io.barnabas.metadata.rules.HistoryRules;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Words;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The steps that handlers of requests about links share. Each fails with a {@link AdminException}. */
public final class LinkCalls {

    private static final SecureRandom SEEDS = new SecureRandom();

    private final MetadataQuorum quorum;

    public LinkCalls(MetadataQuorum quorum) {
        this.quorum = quorum;
    }

    /** Returns the link of that name. */
    public static Link named(MetadataImage image, String name) {
        List<String> names = List.copyOf(image.links().byName().keySet());
        return image.links()
                .named(name)
                .orElseThrow(() -> AdminException.refused("there is no link '" + name + "'; this cluster has "
                        + (names.isEmpty()
                                ? "none. Links are defined on the standby cluster, not on the source"
                                : Words.some(names))));
    }

    /** Proposes a command, waits until this node has applied it, and returns the image. */
    public MetadataImage propose(MetadataCommand command) {
        MetadataImage image = quorum.image();
        MetadataCommand complete = HistoryRules.complete(FencedPlacement.complete(image, command), SEEDS.nextLong());
        CommandResult result;
        try {
            result = quorum.propose(complete).join();
        } catch (CompletionException e) {
            throw AdminException.unavailable("the metadata quorum does not respond: " + Causes.message(e));
        }
        if (result instanceof CommandResult.Refused(Refusal reason, String message)) {
            throw reason == Refusal.STALE_LINK_EPOCH
                    ? AdminException.unavailable(message)
                    : AdminException.refused(message);
        }
        return quorum.image();
    }

    /** Begins the history of a cluster into which a backup is restored. */
    public MetadataImage beginRestore() {
        return propose(new MetadataCommand.BeginHistory(SEEDS.nextLong(), new HistoryCause.Restore()));
    }

    /** Waits for the answer of a node, and throws the {@link AdminException} with which it fails. */
    public static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof AdminException refusal ? refusal : e;
        }
    }
}
