package io.barnabas.net.broker.api;

import io.barnabas.metadata.MetadataUnavailableException;
import io.barnabas.metadata.StateBudget;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.FencedPlacement;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataFootprint;
import io.barnabas.metadata.rules.MetadataFootprint.Growth;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes commands to the metadata quorum, and returns the results with Kafka's error codes. */
public final class Proposals {

    private static final Logger LOG = LoggerFactory.getLogger(Proposals.class);

    private final Broker broker;

    public Proposals(Broker broker) {
        this.broker = broker;
    }

    /** The result of a command. */
    public sealed interface Answer {
        /** The command is committed, and this node's image shows its effect. */
        record Done(CommandReply reply) implements Answer {}

        /** The command changed nothing, or it is not known yet whether it will (REQUEST_TIMED_OUT). */
        record Failed(Errors error, String message) implements Answer {}

        /** Throws the {@link AdminException} for a failure. */
        default void require() {
            if (this instanceof Failed(Errors error, String message)) {
                throw error == Errors.REQUEST_TIMED_OUT
                        ? AdminException.unavailable(message)
                        : AdminException.refused(message);
            }
        }
    }

    /** Proposes a command, if the node's budget has room for what it adds; never completes exceptionally. */
    public CompletableFuture<Answer> propose(MetadataCommand command) {
        Optional<Growth> growth = MetadataFootprint.growth(broker.image(), command);
        if (growth.isEmpty()) {
            return submit(command);
        }
        StateBudget budget = broker.budget();
        return budget.reserve(growth.get())
                // A command that is invalid gets the error for that.
                .map(refusal -> CompletableFuture.<Answer>completedFuture(
                        apply(command) instanceof Answer.Failed invalid ? invalid : overLimit(refusal)))
                .orElseGet(() -> submit(command).whenComplete((_, _) -> budget.release(growth.get())));
    }

    private static Answer overLimit(String refusal) {
        return new Answer.Failed(Errors.POLICY_VIOLATION, refusal);
    }

    private CompletableFuture<Answer> submit(MetadataCommand command) {
        return answer(
                command,
                broker.quorum()
                        .propose(FencedPlacement.complete(broker.image(), command))
                        .thenCompose(result -> result instanceof CommandResult.Refused refused
                                        && refused.reason() == Refusal.INVALID_REPLICATION_FACTOR
                                ? again(command, result)
                                : CompletableFuture.completedFuture(result)));
    }

    /**
     * Repeats a command that was refused for its number of replicas: this node's image may have shown a node as live that
     * was fenced.
     */
    private CompletableFuture<CommandResult> again(MetadataCommand command, CommandResult refused) {
        return broker.quorum().catchUp().thenCompose(caughtUp -> {
            MetadataCommand complete = FencedPlacement.complete(broker.image(), command);
            return complete.equals(command)
                    ? CompletableFuture.completedFuture(refused)
                    : broker.quorum().propose(complete);
        });
    }

    /**
     * Waits until this node has applied every change that was acknowledged before, on any node. Its image may be behind, so
     * that a topic that it does not know may exist. Never completes exceptionally.
     */
    public CompletableFuture<Answer> catchUp() {
        return answer("a read", broker.quorum().catchUp());
    }

    /** Returns the result of {@code change}, which may fail. */
    public static CompletableFuture<Answer> answer(Object what, CompletableFuture<CommandResult> change) {
        return change.handle((result, error) -> error != null ? failed(what, error) : answer(result));
    }

    /** Returns an error when a request names another cluster than this one; a null id names none. */
    public static Optional<Answer.Failed> otherCluster(BrokerView broker, String clusterId) {
        String own = broker.image().clusterId();
        return clusterId == null || clusterId.equals(own)
                ? Optional.empty()
                : Optional.of(new Answer.Failed(
                        Errors.INCONSISTENT_CLUSTER_ID, "this is cluster " + own + ", not " + clusterId));
    }

    /** Returns the result that the command would have on this node's image, without proposing it. */
    public Answer rehearse(MetadataCommand command) {
        Answer applied = apply(command);
        return MetadataFootprint.growth(broker.image(), command)
                .filter(_ -> applied instanceof Answer.Done)
                .flatMap(growth -> broker.budget().refusal(growth))
                .map(Proposals::overLimit)
                .orElse(applied);
    }

    private Answer apply(MetadataCommand command) {
        MetadataImage image = broker.image();
        return switch (MetadataRules.apply(image, FencedPlacement.complete(image, command), image.index() + 1)) {
            case Outcome.Changed changed -> new Answer.Done(changed.reply());
            case Outcome.Refused refused -> new Answer.Failed(KafkaErrors.of(refused.reason()), refused.message());
        };
    }

    private static Answer answer(CommandResult result) {
        return switch (result) {
            case CommandResult.Accepted accepted -> new Answer.Done(accepted.reply());
            case CommandResult.Refused refused ->
                new Answer.Failed(KafkaErrors.of(refused.reason()), refused.message());
        };
    }

    private static Answer failed(Object what, Throwable error) {
        Throwable cause = Causes.of(error);
        if (cause instanceof MetadataUnavailableException) {
            return new Answer.Failed(
                    Errors.REQUEST_TIMED_OUT, cause.getMessage() + "; the change may or may not take effect");
        }
        if (!InternalErrors.reportIfUnexpected("a change of the metadata", cause)) {
            LOG.error("proposing {} failed", what, cause);
        }
        return new Answer.Failed(Errors.UNKNOWN_SERVER_ERROR, "the change failed; see the node's log");
    }
}
