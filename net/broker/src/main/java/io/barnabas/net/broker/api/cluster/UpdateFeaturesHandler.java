package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.report.NodeRelease;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.DefaultsReporter;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * UpdateFeatures (KIP-584): raises the cluster's feature level, which finishes an upgrade. Every registered node has to
 * answer, and to run a release that supports the level. An update of a {@link KafkaFeature} to the level in force succeeds
 * and changes nothing.
 */
public final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {

    /** The first version whose response has one result for all features. */
    private static final int FIRST_VERSION_WITHOUT_RESULTS = 2;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Broker broker;
    private final Proposals proposals;

    public UpdateFeaturesHandler(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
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
        List<CompletableFuture<Void>> updates = request.featureUpdates().stream()
                .map(update -> {
                    UpdatableFeatureResult result = new HashFloodSafe.UpdatedFeature().setFeature(update.feature());
                    response.results().add(result);
                    return raise(update, request.validateOnly() || failsWhole)
                            .thenAccept(validationError ->
                                    validationError.ifPresent(why -> refuse(context, response, result, why)));
                })
                .toList();
        return CompletableFuture.allOf(updates.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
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
    private CompletableFuture<Optional<String>> raise(FeatureUpdateKey update, boolean validateOnly) {
        if (!update.feature().equals(FeatureLevels.NAME)) {
            return CompletableFuture.completedFuture(kafkaFeatureError(update));
        }
        int asked = update.maxVersionLevel();
        int present = broker.image().featureLevel();
        if (asked < FeatureLevels.OLDEST || asked > FeatureLevels.NEWEST) {
            return validationError(FeatureLevels.NAME + " level " + asked + " is not supported: node " + broker.nodeId()
                    + " supports levels " + FeatureLevels.OLDEST + " to " + FeatureLevels.NEWEST);
        }
        if (asked < present) {
            return validationError(
                    FeatureLevels.NAME + " is at level " + present + " and cannot be downgraded to " + asked);
        }
        if (asked == present) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return obstacles(asked)
                .thenCompose(obstacles -> obstacles.isPresent() || validateOnly
                        ? CompletableFuture.completedFuture(obstacles)
                        : proposals
                                .propose(new MetadataCommand.RaiseFeatureLevel(asked))
                                .thenCompose(this::afterRaise));
    }

    /** The first report of a node's defaults begins those of the new level, which should hold once the request is answered. */
    private CompletableFuture<Optional<String>> afterRaise(Proposals.Answer answer) {
        return answer instanceof Proposals.Answer.Failed failed
                ? validationError(failed.message())
                : new DefaultsReporter(broker).report().thenApply(_ -> Optional.empty());
    }

    private Optional<String> kafkaFeatureError(FeatureUpdateKey update) {
        return KafkaFeature.validationError(update.feature(), update.maxVersionLevel(), broker.image());
    }

    private static CompletableFuture<Optional<String>> validationError(String words) {
        return CompletableFuture.completedFuture(Optional.of(words));
    }

    /** Returns the nodes that do not support the level, with the reasons; empty when all do. */
    private CompletableFuture<Optional<String>> obstacles(int level) {
        List<CompletableFuture<Optional<String>>> asked = broker.image().nodes().values().stream()
                .filter(node -> node.id() != broker.nodeId())
                .map(node -> obstacle(node, level))
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> Optional.of(asked.stream()
                                .flatMap(answer -> answer.join().stream())
                                .collect(Collectors.joining("; ")))
                        .filter(words -> !words.isEmpty()));
    }

    private CompletableFuture<Optional<String>> obstacle(NodeInfo node, int level) {
        return broker.peers()
                .ask(node, NodeRelease.API_VERSION, NodeRelease.question(), TIMEOUT)
                .thenApply(answer -> NodeRelease.of((ApiVersionsResponseData) answer))
                .thenApply(release -> release.newestLevel() < level
                        ? Optional.of("node " + node.id() + " runs a release that supports levels up to "
                                + release.newestLevel())
                        : Optional.<String>empty())
                .exceptionally(error -> Optional.of("node " + node.id()
                        + " does not respond; start it, or remove it with 'barnabas node decommission " + node.id()
                        + "'"));
    }
}
