package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.report.NodeContact;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.PeerRequests;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsRequest;

/** ApiVersions: returns the APIs and versions that this node serves, exactly those of the API table. */
public final class ApiVersionsHandler implements ApiHandler<ApiVersionsRequestData, ApiVersionsResponseData> {

    private static final short OLDEST = 0;
    private static final short NEWEST = 5;
    private static final short FIRST_VERSION_WITH_TAGS = 3;

    /** Clients that ask with an older version (kafka-clients 3.3 to 3.7) fail on a feature whose lowest version is 0. */
    private static final short FIRST_VERSION_WITH_FEATURES_FROM_ZERO = 4;

    /** The node id in a request that names no node. */
    private static final int NO_NODE = -1;

    private final int nodeId;
    private final Supplier<MetadataImage> metadata;
    private final ClusterClock clock;
    private final List<Api<?, ?>> served;

    /** @param served the APIs to advertise; the list may still grow while the API table is made */
    public ApiVersionsHandler(BrokerView broker, List<Api<?, ?>> served) {
        this(broker.nodeId(), broker::image, broker.clock(), served);
    }

    public ApiVersionsHandler(
            int nodeId, Supplier<MetadataImage> metadata, ClusterClock clock, List<Api<?, ?>> served) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.clock = clock;
        this.served = served;
    }

    @Override
    public CompletionStage<ApiVersionsResponseData> handle(RequestContext context, ApiVersionsRequestData request) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        if (context.apiVersion() < OLDEST || context.apiVersion() > NEWEST) {
            // KIP-511: the client learns from this one range which version to ask again with.
            ApiVersionCollection own = new ApiVersionCollection();
            own.add(version(ApiKeys.API_VERSIONS, OLDEST, NEWEST));
            return CompletableFuture.completedFuture(
                    response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()).setApiKeys(own));
        }
        Errors mistaken = namesItsSoftware(context, request) ? judgeIdentity(request) : Errors.INVALID_REQUEST;
        if (mistaken != Errors.NONE) {
            return CompletableFuture.completedFuture(response.setErrorCode(mistaken.code()));
        }
        ApiVersionCollection all = new ApiVersionCollection();
        for (Api<?, ?> api : served) {
            // librdkafka before 2.x takes a produce range that does not begin at 0 for a broker without compression.
            short min = api.key() == ApiKeys.PRODUCE ? 0 : api.minVersion();
            all.add(version(api.key(), min, api.maxVersion()));
        }
        setFeatures(response, context.apiVersion());
        NodeRelease.tell(request, response);
        if (NodeContact.isRequested(request)) {
            addContact(context, response);
        }
        if (PeerRequests.isFromPeer(context) && context.apiVersion() >= FIRST_VERSION_WITH_TAGS) {
            clock.addTo(response);
        }
        return CompletableFuture.completedFuture(response.setApiKeys(all));
    }

    private void addContact(RequestContext context, ApiVersionsResponseData response) {
        MetadataImage image = metadata.get();
        Optional<String> clusterId = context.login().isKnown() ? Optional.of(image.clusterId()) : Optional.empty();
        image.node(nodeId)
                .ifPresent(self -> new NodeContact(self.id(), self.partitionAddress(), clusterId).addTo(response));
    }

    /**
     * Whether the client's software has a valid name and version (KIP-511). Requests of the HTTP API, which come by no
     * listener, may leave out every field.
     */
    private static boolean namesItsSoftware(RequestContext context, ApiVersionsRequestData request) {
        return context.listener().isEmpty() || new ApiVersionsRequest(request, context.apiVersion()).isValid();
    }

    /**
     * Checks the node and the cluster that the client expects to reach, if it names them (KIP-1242). When the address now
     * belongs to another node or cluster, the client is sent back to its bootstrap servers.
     */
    private Errors judgeIdentity(ApiVersionsRequestData request) {
        boolean saysCluster = request.clusterId() != null;
        boolean saysNode = request.nodeId() != NO_NODE;
        if (saysCluster != saysNode) {
            return Errors.INVALID_REQUEST;
        }
        boolean isMeant = !saysCluster
                || request.nodeId() == nodeId
                        && request.clusterId().equals(metadata.get().clusterId());
        return isMeant ? Errors.NONE : Errors.REBOOTSTRAP_REQUIRED;
    }

    /** Sets the features that all nodes of the cluster support (KIP-584). */
    private void setFeatures(ApiVersionsResponseData response, short apiVersion) {
        MetadataImage image = metadata.get();
        setFeature(response, FeatureLevels.NAME, FeatureLevels.OLDEST, FeatureLevels.NEWEST, image.featureLevel());
        for (KafkaFeature feature : KafkaFeature.values()) {
            setFeature(response, feature.kafkaName(), feature.min(), feature.max(), feature.max());
        }
        response.setFinalizedFeaturesEpoch(image.index());
        if (apiVersion < FIRST_VERSION_WITH_FEATURES_FROM_ZERO) {
            response.supportedFeatures().removeIf(feature -> feature.minVersion() == 0);
        }
    }

    private static void setFeature(ApiVersionsResponseData response, String name, int min, int max, int level) {
        response.supportedFeatures()
                .add(new SupportedFeatureKey()
                        .setName(name)
                        .setMinVersion((short) min)
                        .setMaxVersion((short) max));
        // A feature that is off has no finalized level: older clients fail on 0.
        if (level > 0) {
            response.finalizedFeatures()
                    .add(new FinalizedFeatureKey()
                            .setName(name)
                            .setMinVersionLevel((short) level)
                            .setMaxVersionLevel((short) level));
        }
    }

    private static ApiVersion version(ApiKeys key, short min, short max) {
        return new ApiVersion().setApiKey(key.id).setMinVersion(min).setMaxVersion(max);
    }
}
