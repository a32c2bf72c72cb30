package io.barnabas.net.admin.report;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.admin.field.Tags;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;

/**
 * The release that a node runs, and the highest feature level that it supports. ApiVersions tells the levels to all clients,
 * and the release in a tagged field (KIP-482) to clients that send {@link #question}.
 *
 * @param version such as {@code 0.2.0}; empty of a release that does not tell it
 * @param newestLevel the highest feature level that the node can run at
 */
public record NodeRelease(Optional<String> version, int newestLevel) {

    /** The version of ApiVersions for the request. */
    public static final short API_VERSION = 4;

    /** The name of the levels among Kafka's features. */
    public static final String LEVELS = FeatureLevels.NAME;

    private static final String ASKER = "barnabas";

    /** Returns the features that a cluster gets when its feature level rises, in words. */
    public static List<String> added(int fromLevel, int toLevel) {
        return Arrays.stream(FeatureLevels.Feature.values())
                .filter(feature -> feature.level() > fromLevel && feature.level() <= toLevel)
                .map(FeatureLevels.Feature::words)
                .toList();
    }

    /** Whether a node that supports levels up to {@code newestLevel} serves nothing until its cluster's level is raised. */
    public static boolean awaitsUpgrade(int level, int newestLevel) {
        return level < FeatureLevels.PREVIOUS && newestLevel > FeatureLevels.PREVIOUS;
    }

    /** Returns the release of this program. */
    public static String own() {
        String version = NodeRelease.class.getPackage().getImplementationVersion();
        return version == null ? "(not packaged)" : version;
    }

    /** Returns the request that asks a node for its release. */
    public static ApiVersionsRequestData question() {
        return new ApiVersionsRequestData().setClientSoftwareName(ASKER).setClientSoftwareVersion("1");
    }

    /** Adds this program's release to a response, if the request was made by {@link #question}. */
    public static void tell(ApiVersionsRequestData request, ApiVersionsResponseData response) {
        if (request.clientSoftwareName().equals(ASKER)) {
            Tags.RELEASE.put(response, own());
        }
    }

    /** Reads the release from a node's response. */
    public static NodeRelease of(ApiVersionsResponseData answer) {
        SupportedFeatureKey levels = answer.supportedFeatures().find(FeatureLevels.NAME);
        return new NodeRelease(Tags.RELEASE.text(answer), levels == null ? FeatureLevels.OLDEST : levels.maxVersion());
    }
}
