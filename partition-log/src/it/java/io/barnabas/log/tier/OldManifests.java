package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.Manifest;
import java.util.Optional;

/** Writes manifests in the formats of earlier releases. */
public final class OldManifests {

    private OldManifests() {}

    public static byte[] withoutPages(Manifest manifest) {
        return RemoteCodec.encode(new RemoteCodec.Head(manifest, Optional.empty()));
    }
}
