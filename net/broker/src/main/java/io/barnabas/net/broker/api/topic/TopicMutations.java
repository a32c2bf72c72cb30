package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.KeptTopicCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/** Proposes commands that create or delete partitions, as far as the client's mutation quota admits them (KIP-599). */
final class TopicMutations {

    private final Broker broker;
    private final Proposals proposals;
    private final int firstRefusableVersion;

    /** @param firstRefusableVersion the first version of the API whose clients try again after a refusal */
    TopicMutations(Broker broker, int firstRefusableVersion) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
        this.firstRefusableVersion = firstRefusableVersion;
    }

    CompletableFuture<Proposals.Answer> propose(RequestContext context, MetadataCommand command) {
        return propose(context, command, () -> CompletableFuture.completedFuture(null));
    }

    /** @param preparation runs first, if the quota admits the command */
    CompletableFuture<Proposals.Answer> propose(
            RequestContext context, MetadataCommand command, Supplier<CompletableFuture<Void>> preparation) {
        // An HTTP request arrives on no Kafka listener, so it has no connection to throttle afterwards.
        boolean refusable = context.apiVersion() >= firstRefusableVersion
                || context.listener().isEmpty();
        if (context.mutations()
                .admits(context.login().principal(), context.clientId(), refusable, () -> partitions(command))) {
            return preparation.get().thenCompose(_ -> proposals.propose(command));
        }
        return CompletableFuture.completedFuture(new Proposals.Answer.Failed(
                Errors.THROTTLING_QUOTA_EXCEEDED, "the quota controller_mutation_rate is exceeded; try again later"));
    }

    /** Returns how many partitions a command creates or deletes; none if it is going to be refused. */
    private int partitions(MetadataCommand command) {
        MetadataImage image = broker.image();
        if (proposals.rehearse(command) instanceof Proposals.Answer.Failed) {
            return 0;
        }
        return switch (command) {
            case MetadataCommand.CreateTopic create ->
                create.assignments().isEmpty()
                        ? create.partitions()
                        : create.assignments().size();
            case MetadataCommand.CreatePartitions grow -> grow.total() - size(image.topic(grow.topic()));
            case MetadataCommand.DeleteTopic delete -> size(image.topic(delete.topicId()));
            case KeptTopicCommand.DeleteAndKeep delete -> size(image.topic(delete.topicId()));
            default -> 0;
        };
    }

    private static int size(Optional<TopicInfo> topic) {
        return topic.map(known -> known.partitions().size()).orElse(0);
    }
}
