package io.barnabas.net.broker.api.config;

import io.barnabas.metadata.rules.image.ConfigResource.ClientMetrics;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData.ConfigResource;
import org.apache.kafka.common.protocol.Errors;

/**
 * ListConfigResources: returns the resources that have settings (KIP-1142). Version 0 asks for client metrics alone.
 */
public final class ListConfigResourcesHandler
        implements ApiHandler<ListConfigResourcesRequestData, ListConfigResourcesResponseData> {

    private static final Set<Type> KNOWN =
            Set.of(Type.TOPIC, Type.BROKER, Type.BROKER_LOGGER, Type.CLIENT_METRICS, Type.GROUP);

    private final BrokerView broker;

    public ListConfigResourcesHandler(BrokerView broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<ListConfigResourcesResponseData> handle(
            RequestContext context, ListConfigResourcesRequestData request) {
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        Set<Type> wanted = new HashSet<>(context.apiVersion() == 0 ? Set.of(Type.CLIENT_METRICS) : Set.of());
        request.resourceTypes().forEach(type -> wanted.add(Type.forId(type)));
        if (!KNOWN.containsAll(wanted)) {
            return CompletableFuture.completedFuture(response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        boolean all = wanted.isEmpty();
        MetadataImage image = broker.image();
        if (all || wanted.contains(Type.TOPIC)) {
            image.topics().keySet().forEach(name -> add(response, Type.TOPIC, name));
        }
        if (all || wanted.contains(Type.BROKER)) {
            image.nodes().keySet().forEach(id -> add(response, Type.BROKER, Integer.toString(id)));
        }
        if (all || wanted.contains(Type.BROKER_LOGGER)) {
            image.nodes().keySet().forEach(id -> add(response, Type.BROKER_LOGGER, Integer.toString(id)));
        }
        if (all || wanted.contains(Type.CLIENT_METRICS)) {
            image.configs().keySet().forEach(resource -> {
                if (resource instanceof ClientMetrics(String name)) {
                    add(response, Type.CLIENT_METRICS, name);
                }
            });
        }
        if (all || wanted.contains(Type.GROUP)) {
            image.configs().keySet().forEach(resource -> {
                if (resource instanceof io.barnabas.metadata.rules.image.ConfigResource.Group(String id)) {
                    add(response, Type.GROUP, id);
                }
            });
        }
        return CompletableFuture.completedFuture(response);
    }

    private static void add(ListConfigResourcesResponseData response, Type type, String name) {
        response.configResources()
                .add(new ConfigResource().setResourceType(type.id()).setResourceName(name));
    }
}
