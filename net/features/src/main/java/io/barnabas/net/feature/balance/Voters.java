package io.barnabas.net.feature.balance;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.balance.rules.BalanceInput;
import io.barnabas.net.feature.balance.rules.VoterRule;
import io.barnabas.tasks.NotAvailableException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the changes of the {@link VoterRule}, one at a time. */
final class Voters {

    private static final Logger LOG = LoggerFactory.getLogger(Voters.class);
    private static final long RETRY_S = 5;

    private final MetadataQuorum quorum;
    private CompletableFuture<?> change = CompletableFuture.completedFuture(null);

    Voters(MetadataQuorum quorum) {
        this.quorum = quorum;
    }

    /** Whether no change is under way. Voters that are read after this are not those of the middle of a change. */
    boolean isIdle() {
        return change.isDone();
    }

    /** Begins the next change, if there is one. Does not wait for it. */
    void look(BalanceInput input, Set<Integer> voters) {
        VoterRule.next(input, voters).ifPresent(this::begin);
    }

    private void begin(VoterRule.Change next) {
        LOG.info(
                "{}:{}{}",
                next.why(),
                next.add().map(node -> " node " + node + " becomes a voter.").orElse(""),
                next.remove()
                        .map(node -> " node " + node + " is no longer a voter.")
                        .orElse(""));
        change = step(next.add(), quorum::addVoter)
                .thenCompose(_ -> step(next.remove(), quorum::removeVoter))
                .exceptionallyCompose(error -> {
                    LOG.info("the voters cannot change yet: {}", Causes.message(error));
                    return new CompletableFuture<Void>().completeOnTimeout(null, RETRY_S, TimeUnit.SECONDS);
                });
    }

    private static CompletableFuture<Void> step(
            Optional<Integer> node, IntFunction<CompletableFuture<CommandResult>> ask) {
        return node.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : ask.apply(node.get()).thenAccept(result -> {
                    if (result instanceof CommandResult.Refused refused) {
                        throw new NotAvailableException(refused.message());
                    }
                });
    }
}
