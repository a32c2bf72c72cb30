package io.barnabas.net.broker.api.config;

import io.barnabas.metadata.rules.DeletionProtection;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;

/**
 * AlterConfigs: replaces all overrides of a topic, a group or a node. Clients since KIP-339 use IncrementalAlterConfigs
 * instead.
 */
public final class AlterConfigsHandler implements ApiHandler<AlterConfigsRequestData, AlterConfigsResponseData> {

    private final Broker broker;
    private final NodeChecks checks;

    public AlterConfigsHandler(Broker broker, NodeChecks checks) {
        this.broker = broker;
        this.checks = checks;
    }

    @Override
    public CompletionStage<AlterConfigsResponseData> handle(RequestContext context, AlterConfigsRequestData request) {
        AlterConfigsResponseData response = new AlterConfigsResponseData();
        List<CompletableFuture<?>> pending = new ArrayList<>();
        ConfigChanges changes = new ConfigChanges(broker, checks, context);
        request.resources().forEach(resource -> changes.named(resource.resourceType(), resource.resourceName()));
        for (AlterConfigsResource resource : request.resources()) {
            AlterConfigsResourceResponse answer = new AlterConfigsResourceResponse()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            response.responses().add(answer);
            pending.add(changes.apply(
                            resource.resourceType(),
                            resource.resourceName(),
                            request.validateOnly(),
                            present -> replacement(resource, present))
                    .thenAccept(
                            result -> answer.setErrorCode(result.error().code()).setErrorMessage(result.message())));
        }
        return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    private static ConfigChanges.Change replacement(AlterConfigsResource resource, Map<String, String> present) {
        if (resource.resourceType() == ConfigResource.Type.BROKER_LOGGER.id()) {
            return new ConfigChanges.Change.Invalid(
                    Errors.INVALID_REQUEST, "use IncrementalAlterConfigs to change log levels");
        }
        Map<String, String> set = new HashMap<>();
        Set<String> seen = new HashSet<>();
        for (AlterableConfig config : resource.configs()) {
            if (!seen.add(config.name())) {
                return new ConfigChanges.Change.Invalid(
                        Errors.INVALID_REQUEST, "config '" + config.name() + "' appears twice in the request");
            }
            set.put(config.name(), config.value());
        }
        List<String> unset = present.keySet().stream()
                .filter(key -> !set.containsKey(key))
                // A tool that does not know this setting must not remove it.
                .filter(key -> !key.equals(DeletionProtection.KEY))
                .toList();
        return new ConfigChanges.Change.Alter(set, unset);
    }
}
