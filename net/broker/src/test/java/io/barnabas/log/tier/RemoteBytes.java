package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.RemoteIndex;
import java.io.IOException;
import java.util.Arrays;

/** The encoder of manifests and indexes, for tests that make a store's objects without a node. */
public final class RemoteBytes {

    private RemoteBytes() {}

    public static byte[] of(Manifest manifest) {
        return RemoteCodec.encode(manifest);
    }

    /** Stores the pages of a manifest, and returns the bytes of its own object. */
    public static byte[] withPagesIn(StoredPartition stored, Manifest manifest) throws IOException {
        return RemoteCodec.encode(new ManifestPages(stored).store(manifest));
    }

    public static byte[] of(RemoteIndex index) {
        return RemoteCodec.encode(index);
    }

    /** Returns any message with a correct length and checksum. */
    public static byte[] withTrailer(byte[] message) {
        return RemoteCodec.framed(message);
    }

    public static byte[] withoutTrailer(byte[] encoded) {
        return Arrays.copyOf(encoded, encoded.length - RemoteCodec.TRAILER);
    }
}
