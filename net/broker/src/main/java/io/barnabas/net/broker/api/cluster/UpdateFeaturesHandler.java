package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * UpdateFeatures (KIP-584): raises the cluster's feature level, which finishes an upgrade. Every registered node has to
 * answer unless it is {@linkplain Tags#LOST_NODES lost}, and to run a release that supports the level. An update of a {@link KafkaFeature} to the level in force succeeds
 * and changes nothing.
 */
public final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {

    /** The first version whose response has one result for all features. */
    private static final int FIRST_VERSION_WITHOUT_RESULTS = 2;

    private final Cluster cluster;

    /** The access to the cluster, of a node that serves or that waits for the upgrade. */
    public interface Cluster {

        int nodeId();

        MetadataImage image();

        /** Completes with the newest level that another node supports; empty when it does not answer. */
        CompletableFuture<Optional<Integer>> newestLevel(NodeInfo node);

        CompletableFuture<Proposals.Answer> raise(int level);
    }

    public UpdateFeaturesHandler(Cluster cluster) {
        this.cluster = cluster;
    }

    public UpdateFeaturesHandler(Broker broker) {
        this(new ServingCluster(broker));
    }

    @Override
    public CompletionStage<UpdateFeaturesResponseData> handle(
            RequestContext context, UpdateFeaturesRequestData request) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData();
        // A raised level cannot be taken back, so a request that fails as a whole must not raise it.
        boolean failsWhole = context.apiVersion() >= FIRST_VERSION_WITHOUT_RESULTS
                && request.featureUpdates().stream()
                        .anyMatch(update -> !update.feature().equals(FeatureLevels.NAME)
                                && kafkaFeatureError(update).isPresent());
        Set<Long> lost = lostNodes(request);
        List<CompletableFuture<Void>> updates = request.featureUpdates().stream()
                .map(update -> {
                    UpdatableFeatureResult result = new HashFloodSafe.UpdatedFeature().setFeature(update.feature());
                    response.results().add(result);
                    return raise(update, lost, request.validateOnly() || failsWhole)
                            .thenAccept(validationError ->
                                    validationError.ifPresent(why -> refuse(context, response, result, why)));
                })
                .toList();
        return CompletableFuture.allOf(updates.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    private static Set<Long> lostNodes(UpdateFeaturesRequestData request) {
        Set<Long> lost = new HashSet<>();
        Tags.LOST_NODES.numbers(request, 0).ifPresent(ids -> {
            while (ids.hasRemaining()) {
                lost.add(ids.get());
            }
        });
        return lost;
    }

    private static void refuse(
            RequestContext context,
            UpdateFeaturesResponseData response,
            UpdatableFeatureResult result,
            String validationError) {
        result.setErrorCode(Errors.INVALID_UPDATE_VERSION.code()).setErrorMessage(validationError);
        if (context.apiVersion() >= FIRST_VERSION_WITHOUT_RESULTS) {
            response.setErrorCode(Errors.INVALID_UPDATE_VERSION.code()).setErrorMessage(validationError);
        }
    }

    /** Raises the feature level. Completes with the reason why that is impossible; empty when it is done. */
    private CompletableFuture<Optional<String>> raise(FeatureUpdateKey update, Set<Long> lost, boolean validateOnly) {
        if (!update.feature().equals(FeatureLevels.NAME)) {
            return CompletableFuture.completedFuture(kafkaFeatureError(update));
        }
        int asked = update.maxVersionLevel();
        int present = cluster.image().featureLevel();
        if (asked < FeatureLevels.OLDEST || asked > FeatureLevels.NEWEST) {
            return validationError(FeatureLevels.NAME + " level " + asked + " is not supported: node "
                    + cluster.nodeId() + " supports levels " + FeatureLevels.OLDEST + " to " + FeatureLevels.NEWEST);
        }
        if (asked < present) {
            return validationError(
                    FeatureLevels.NAME + " is at level " + present + " and cannot be downgraded to " + asked);
        }
        if (asked == present) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return obstacles(asked, lost)
                .thenCompose(obstacles -> obstacles.isPresent() || validateOnly
                        ? CompletableFuture.completedFuture(obstacles)
                        : cluster.raise(asked)
                                .thenApply(answer -> answer instanceof Proposals.Answer.Failed failed
                                        ? Optional.of(failed.message())
                                        : Optional.empty()));
    }

    private static Optional<String> kafkaFeatureError(FeatureUpdateKey update) {
        return KafkaFeature.validationError(update.feature(), update.maxVersionLevel());
    }

    private static CompletableFuture<Optional<String>> validationError(String words) {
        return CompletableFuture.completedFuture(Optional.of(words));
    }

    /** Returns the nodes that do not support the level, with the reasons; empty when all do. */
    private CompletableFuture<Optional<String>> obstacles(int level, Set<Long> lost) {
        List<CompletableFuture<Optional<String>>> asked = cluster.image().nodes().values().stream()
                .filter(node -> node.id() != cluster.nodeId())
                .map(node -> cluster.newestLevel(node).thenApply(newest -> obstacle(node.id(), newest, level, lost)))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> Optional.of(asked.stream()
                                .flatMap(answer -> answer.join().stream())
                                .collect(Collectors.joining("; ")))
                        .filter(words -> !words.isEmpty()));
    }

    private static Optional<String> obstacle(int node, Optional<Integer> newestLevel, int level, Set<Long> lost) {
        if (newestLevel.isPresent()) {
            return newestLevel
                    .filter(newest -> newest < level)
                    .map(newest -> "node " + node + " runs a release that supports levels up to " + newest);
        }
        return lost.contains((long) node)
                ? Optional.empty()
                : Optional.of("node " + node + " does not respond; start it, or run 'barnabas upgrade finish --lost "
                        + node + "'");
    }
}
