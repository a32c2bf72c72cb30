package io.barnabas.log.tier;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.rules.Manifest;
import java.io.IOException;
import java.util.Optional;

/** Changes a partition's objects behind its leader's back. */
public final class ForeignWriter {
    private ForeignWriter() {}

    public static void write(StoredPartition stored, Manifest manifest) throws IOException {
        var _ = stored.replace(
                        stored.manifestObject().map(ObjectStore.Versioned::version),
                        new RemoteCodec.Head(manifest, Optional.empty()))
                .orElseThrow();
    }
}
