package io.barnabas.net.broker.api.config;

import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.config.ClientMetricsConfigs;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;

/** IncrementalAlterConfigs: changes single overrides of topics, groups and nodes (KIP-339). */
public final class IncrementalAlterConfigsHandler
        implements ApiHandler<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> {

    private final Broker broker;
    private final NodeChecks checks;

    public IncrementalAlterConfigsHandler(Broker broker, NodeChecks checks) {
        this.broker = broker;
        this.checks = checks;
    }

    @Override
    public CompletionStage<IncrementalAlterConfigsResponseData> handle(
            RequestContext context, IncrementalAlterConfigsRequestData request) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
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
                            present -> change(resource, present))
                    .thenAccept(
                            result -> answer.setErrorCode(result.error().code()).setErrorMessage(result.message())));
        }
        return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    private ConfigChanges.Change change(AlterConfigsResource resource, Map<String, String> present) {
        Map<String, String> set = new HashMap<>();
        List<String> unset = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (AlterableConfig config : resource.configs()) {
            String name = config.name();
            OpType operation = OpType.forId(config.configOperation());
            if (!seen.add(name)) {
                return invalid(Errors.INVALID_REQUEST, "config '" + name + "' appears twice in the request");
            }
            if (operation == null) {
                return invalid(Errors.INVALID_REQUEST, "operation " + config.configOperation() + " is unknown");
            }
            switch (operation) {
                case SET -> set.put(name, config.value());
                case DELETE -> unset.add(name);
                case APPEND, SUBTRACT -> {
                    Type type = Type.forId(resource.resourceType());
                    if (type == Type.BROKER_LOGGER) {
                        return invalid(
                                Errors.INVALID_REQUEST,
                                operation + " applies only to lists, and a log level is not a list");
                    }
                    Setting<?> setting = settingsOf(type).get(name);
                    if (setting == null && type == Type.TOPIC) {
                        return invalid(Errors.INVALID_CONFIG, TopicConfigs.unknown(name));
                    }
                    if (setting == null || setting.type().kafkaType() != ConfigDef.Type.LIST) {
                        return invalid(
                                Errors.INVALID_CONFIG,
                                operation + " applies only to lists, and config '" + name + "' is not a list");
                    }
                    if (config.value() == null) {
                        return invalid(Errors.INVALID_REQUEST, operation + " to config '" + name + "' needs a value");
                    }
                    set.put(name, edited(valueOf(setting, resource, present), operation, config.value()));
                }
            }
        }
        return new ConfigChanges.Change.Alter(set, unset);
    }

    private static Map<String, Setting<?>> settingsOf(Type type) {
        return switch (type) {
            case TOPIC -> TopicConfigs.all();
            case GROUP -> GroupConfigs.all();
            case BROKER -> DynamicKeys.all();
            case CLIENT_METRICS -> ClientMetricsConfigs.all();
            default -> Map.of();
        };
    }

    /** Returns the value that holds for a resource, also if it is inherited. */
    private String valueOf(Setting<?> setting, AlterConfigsResource resource, Map<String, String> present) {
        NodeSettings node = broker.nodeSettings();
        return resource.resourceType() == Type.BROKER.id()
                ? setting.text(new NodeSettings(present, node.allNodes(), node.file()).inForce(), Map.of())
                : setting.text(present, node.inForce());
    }

    private static String edited(String present, OpType operation, String value) {
        Set<String> items = new LinkedHashSet<>(items(present));
        if (operation == OpType.APPEND) {
            items.addAll(items(value));
        } else {
            items.removeAll(new HashSet<>(items(value)));
        }
        return String.join(",", items);
    }

    private static List<String> items(String list) {
        return List.of(list.split(",", -1)).stream()
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static ConfigChanges.Change invalid(Errors error, String message) {
        return new ConfigChanges.Change.Invalid(error, message);
    }
}
