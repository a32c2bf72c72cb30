package io.barnabas.metadata.rules.image;

import java.util.Map;

/** The cluster's claim to its directory in the remote storage, as text that the nodes interpret. Clients can neither see nor change it. */
public final class StoredClaim {

    public static final String CHANGED = "the claim to the remote storage has changed meanwhile";

    private static final ConfigResource RESOURCE = new ConfigResource.Storage();
    private static final String KEY = "claim";

    private StoredClaim() {}

    /** Returns an empty text if there is none. */
    public static String of(MetadataImage image) {
        return image.configs().getOrDefault(RESOURCE, Map.of()).getOrDefault(KEY, "");
    }

    public static MetadataImage with(MetadataImage image, String claim) {
        return image.withConfigs(RESOURCE, Map.of(KEY, claim));
    }
}
