package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.Errors;

/** DescribeClientQuotas (KIP-546): returns the quotas of the users, client ids and addresses that match a filter. */
public final class DescribeClientQuotasHandler
        implements ApiHandler<DescribeClientQuotasRequestData, DescribeClientQuotasResponseData> {

    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    private final BrokerView broker;

    public DescribeClientQuotasHandler(BrokerView broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<DescribeClientQuotasResponseData> handle(
            RequestContext context, DescribeClientQuotasRequestData request) {
        Map<String, ComponentData> wanted = new HashMap<>();
        for (ComponentData component : request.components()) {
            boolean isKnown = Set.of(QuotaEntity.USER, QuotaEntity.CLIENT_ID, QuotaEntity.IP)
                    .contains(component.entityType());
            if (component.matchType() < EXACT || component.matchType() > ANY) {
                return refused(Errors.INVALID_REQUEST, "there is no match type " + component.matchType());
            }
            if (!isKnown) {
                return refused(
                        Errors.UNSUPPORTED_VERSION,
                        "'" + component.entityType()
                                + "' is not a valid quota entity type; expected user, client-id or ip");
            }
            if (wanted.put(component.entityType(), component) != null) {
                return refused(Errors.INVALID_REQUEST, component.entityType() + " appears twice in the request");
            }
        }
        if (wanted.containsKey(QuotaEntity.IP) && wanted.size() > 1) {
            return refused(Errors.INVALID_REQUEST, "a quota cannot combine an ip with a user or a client-id");
        }
        DescribeClientQuotasResponseData response = new DescribeClientQuotasResponseData();
        response.setEntries(broker.image().security().quotas().limits().entrySet().stream()
                .filter(quota -> matches(quota.getKey(), wanted, request.strict()))
                .map(quota -> entry(quota.getKey(), quota.getValue()))
                .toList());
        return CompletableFuture.completedFuture(response);
    }

    private static CompletionStage<DescribeClientQuotasResponseData> refused(Errors error, String message) {
        return CompletableFuture.completedFuture(new DescribeClientQuotasResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setEntries(null));
    }

    private static boolean matches(QuotaEntity entity, Map<String, ComponentData> wanted, boolean strict) {
        return (!strict || entity.parts().size() == wanted.size())
                && wanted.values().stream()
                        .allMatch(
                                component -> Optional.ofNullable(entity.parts().get(component.entityType()))
                                        .filter(name -> matches(component, name))
                                        .isPresent());
    }

    private static boolean matches(ComponentData component, Optional<String> name) {
        return switch (component.matchType()) {
            case EXACT -> name.isPresent() && name.get().equals(component.match());
            case DEFAULT -> name.isEmpty();
            default -> true;
        };
    }

    private static EntryData entry(QuotaEntity entity, Map<String, Double> limits) {
        EntryData entry = new EntryData();
        entity.parts()
                .forEach((type, name) ->
                        entry.entity().add(new EntityData().setEntityType(type).setEntityName(name.orElse(null))));
        limits.forEach(
                (key, value) -> entry.values().add(new ValueData().setKey(key).setValue(value)));
        return entry;
    }
}
