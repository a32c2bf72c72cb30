package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.FencedPlacement;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import io.barnabas.net.feature.copy.mirror.rules.ItemPlan;
import io.barnabas.tasks.ExpectedFailure;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * This cluster, as the tasks of one link read and change its metadata.
 *
 * @param ref the link at the epoch for which the tasks run
 */
record Standby(ReplicaAccess broker, MetadataQuorum quorum, Link.Ref ref) {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The most topics that are created together, and the most items in one entry of the metadata log. */
    static final int BATCH = 200;

    /** Thrown when this cluster does not take a change, as opposed to a failure of the source. */
    static final class WriteFailedException extends RuntimeException implements ExpectedFailure {
        private static final long serialVersionUID = 1L;

        WriteFailedException(String message) {
            super(message);
        }
    }

    MetadataImage image() {
        return broker.image();
    }

    /** Returns the link as it is now. */
    Link link() {
        return image().links()
                .withId(ref.id())
                .orElseThrow(() -> new WriteFailedException("the link has been deleted"));
    }

    /** Returns the link's mirror topics by name. */
    Map<String, TopicInfo> mirrors() {
        MetadataImage image = image();
        return link().mirrors().keySet().stream()
                .flatMap(id -> image.topic(id).stream())
                .collect(Collectors.toMap(TopicInfo::name, topic -> topic));
    }

    /** Returns the names of the items of one kind that the link has brought. */
    Set<String> owned(ItemKind kind) {
        return kind.names(link().items());
    }

    /** Proposes a command, unless this node's image refuses it: a lasting conflict must not fill the metadata log. */
    CompletableFuture<CommandResult> propose(MetadataCommand asked) {
        MetadataImage image = image();
        MetadataCommand command = FencedPlacement.complete(image, asked);
        return MetadataRules.apply(image, command, image.index() + 1) instanceof Outcome.Refused refused
                ? CompletableFuture.completedFuture(new CommandResult.Refused(refused.reason(), refused.message()))
                : quorum.propose(command);
    }

    /** Waits for the result of a proposal, and returns it if it is a refusal. */
    static Optional<CommandResult.Refused> refusal(CompletableFuture<CommandResult> proposal) {
        return await(proposal) instanceof CommandResult.Refused refused ? Optional.of(refused) : Optional.empty();
    }

    void apply(MetadataCommand command) {
        refusal(propose(command)).ifPresent(refused -> {
            throw new WriteFailedException(refused.message());
        });
    }

    /** @param changes returns the changes for some of the plan's {@link ItemPlan#changed} items */
    void apply(ItemKind kind, ItemPlan plan, Function<List<String>, LinkCommand.ItemChanges> changes) {
        apply(kind, plan, Comparator.naturalOrder(), changes);
    }

    void apply(
            ItemKind kind,
            ItemPlan plan,
            Comparator<String> order,
            Function<List<String>, LinkCommand.ItemChanges> changes) {
        for (List<String> names : batches(plan.changed().stream().sorted(order).toList())) {
            apply(new LinkCommand.MirrorItems(
                    ref,
                    names.stream()
                            .filter(plan.claimed()::contains)
                            .map(kind::key)
                            .toList(),
                    names.stream()
                            .filter(plan.released()::contains)
                            .map(kind::key)
                            .toList(),
                    changes.apply(names)));
        }
    }

    /** Changes the items that the link owns, by their keys, and not the items themselves. */
    void own(Collection<String> claimed, Collection<String> released) {
        batches(claimed)
                .forEach(
                        keys -> apply(new LinkCommand.MirrorItems(ref, keys, List.of(), LinkCommand.ItemChanges.NONE)));
        batches(released)
                .forEach(
                        keys -> apply(new LinkCommand.MirrorItems(ref, List.of(), keys, LinkCommand.ItemChanges.NONE)));
    }

    static <T> List<List<T>> batches(Collection<T> all) {
        return all.stream().gather(Gatherers.windowFixed(BATCH)).toList();
    }

    /** Waits for an answer of this cluster. */
    static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new WriteFailedException(Causes.message(e));
        } catch (TimeoutException e) {
            throw new WriteFailedException("the request timed out");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WriteFailedException("interrupted");
        }
    }
}
