package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.QuotaChange;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.security.QuotaKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData.EntryData;
import org.apache.kafka.common.protocol.Errors;

/** AlterClientQuotas (KIP-546): sets and removes quotas. All valid changes of a request are applied in one step. */
public final class AlterClientQuotasHandler
        implements ApiHandler<AlterClientQuotasRequestData, AlterClientQuotasResponseData> {

    private static final int MOST_PARTS = 3;

    private final Proposals proposals;

    public AlterClientQuotasHandler(Broker broker) {
        this.proposals = new Proposals(broker);
    }

    @Override
    public CompletionStage<AlterClientQuotasResponseData> handle(
            RequestContext context, AlterClientQuotasRequestData request) {
        AlterClientQuotasResponseData response = new AlterClientQuotasResponseData();
        List<QuotaChange> changes = new ArrayList<>();
        for (AlterClientQuotasRequestData.EntryData asked : request.entries()) {
            EntryData answer = new EntryData();
            Map<String, Optional<String>> parts = new HashMap<>();
            asked.entity().forEach(part -> {
                parts.put(part.entityType(), Optional.ofNullable(part.entityName()));
                answer.entity()
                        .add(new EntityData().setEntityType(part.entityType()).setEntityName(part.entityName()));
            });
            response.entries().add(answer);
            // An entity has few parts: a request with more is refused without looking at them.
            boolean isClear = parts.size() == asked.entity().size() && parts.size() <= MOST_PARTS;
            QuotaEntity entity = new QuotaEntity(isClear ? parts : Map.of());
            Optional<String> validationError = isClear
                    ? validationError(entity, asked.ops())
                    : Optional.of(
                            "a quota entity must be a user, a client id, both, or an IP address, each specified once");
            if (validationError.isPresent()) {
                answer.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(validationError.get());
            } else {
                asked.ops()
                        .forEach(change -> changes.add(new QuotaChange(
                                entity,
                                change.key(),
                                change.remove() ? Optional.empty() : Optional.of(change.value()))));
            }
        }
        if (changes.isEmpty() || request.validateOnly()) {
            return CompletableFuture.completedFuture(response);
        }
        return proposals.propose(new MetadataCommand.ChangeQuotas(changes)).thenApply(answer -> {
            if (answer instanceof Proposals.Answer.Failed failed) {
                response.entries().stream()
                        .filter(entry -> entry.errorCode() == Errors.NONE.code())
                        .forEach(entry ->
                                entry.setErrorCode(failed.error().code()).setErrorMessage(failed.message()));
            }
            return response;
        });
    }

    private static Optional<String> validationError(QuotaEntity entity, List<OpData> changes) {
        Set<String> types = entity.parts().keySet();
        boolean isClient = !types.isEmpty()
                && Set.of(QuotaEntity.USER, QuotaEntity.CLIENT_ID).containsAll(types);
        if (!isClient && !types.equals(Set.of(QuotaEntity.IP))) {
            return Optional.of("a quota is for a user, a client-id or both, or for an ip");
        }
        if (entity.parts().containsValue(Optional.of(""))) {
            return Optional.of("a name is missing");
        }
        return changes.stream()
                .flatMap(change -> validationError(entity, change).stream())
                .findFirst();
    }

    private static Optional<String> validationError(QuotaEntity entity, OpData change) {
        if (QuotaKey.named(change.key(), entity).isEmpty()) {
            return Optional.of("there is no quota '" + change.key() + "' for "
                    + entity.parts().keySet());
        }
        return change.remove() || change.value() > 0 && Double.isFinite(change.value())
                ? Optional.empty()
                : Optional.of(change.key() + "=" + change.value() + " is not valid; expected more than 0");
    }
}
