package io.barnabas.net.feature.copy.link.control;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.FencedPlacement;
import io.barnabas.metadata.rules.HistoryCause;
import io.barnabas.metadata.rules.HistoryRules;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.Causes;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.link.message.LinkAnswer;
import io.barnabas.net.feature.copy.link.message.LinkException;
import io.barnabas.net.feature.copy.link.message.LinkMessages;
import io.barnabas.net.feature.copy.link.message.LinkRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The steps that handlers of requests about links share. Each fails with a {@link LinkException}. */
public final class LinkCalls {

    private static final SecureRandom SEEDS = new SecureRandom();

    private LinkCalls() {}

    /** Returns the link of that name. */
    public static Link named(MetadataImage image, String name) {
        List<String> names = List.copyOf(image.links().byName().keySet());
        return image.links()
                .named(name)
                .orElseThrow(() -> LinkException.refused("there is no link '" + name + "'; this cluster has "
                        + (names.isEmpty()
                                ? "none. Links are defined on the standby cluster, not on the source"
                                : Words.some(names))));
    }

    /** Proposes a command, waits until this node has applied it, and returns the image. */
    public static MetadataImage propose(Broker broker, MetadataCommand command) {
        MetadataImage image = broker.quorum().image();
        MetadataCommand complete =
                HistoryRules.complete(image, FencedPlacement.complete(image, command), SEEDS.nextLong());
        CommandResult result;
        try {
            result = broker.quorum().propose(complete).join();
        } catch (CompletionException e) {
            throw LinkException.unavailable("the metadata quorum does not respond: " + Causes.message(e));
        }
        if (result instanceof CommandResult.Refused(Refusal reason, String message)) {
            throw reason == Refusal.STALE_LINK_EPOCH
                    ? LinkException.unavailable(message)
                    : LinkException.refused(message);
        }
        return broker.quorum().image();
    }

    /** Begins the history of a cluster into which a backup is restored. */
    public static MetadataImage beginRestore(Broker broker) {
        return propose(broker, new MetadataCommand.BeginHistory(SEEDS.nextLong(), new HistoryCause.Restore()));
    }

    /** Asks a node, which may be this one, and waits for its answer. */
    public static <T> T ask(Broker broker, NodeInfo node, LinkRequest request, Class<T> type, Duration timeout) {
        return send(broker, node, request, timeout).join().get(type);
    }

    /** Sends a request to a node. The future never fails: a node that does not answer gives a retriable error. */
    public static CompletableFuture<LinkAnswer> send(
            Broker broker, NodeInfo node, LinkRequest request, Duration timeout) {
        return broker.peers()
                .ask(node, LinkMessages.VERSION, LinkMessages.request(request), timeout)
                .thenApplyAsync(
                        response -> LinkMessages.answerIn(response)
                                .orElseGet(() -> LinkAnswer.failed(LinkException.refused("node " + node.id()
                                        + " runs a release that does not support links; upgrade it, and then run"
                                        + " 'barnabas upgrade finish'"))),
                        Thread::startVirtualThread)
                .exceptionally(error -> LinkAnswer.failed(LinkException.unavailable(
                        "node " + node.id() + " does not respond: " + Causes.message(error))));
    }
}
