package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** A bucket or container as a storage URL names it. Only {@link #open} loads its vendor's library. */
sealed interface Bucket permits S3Bucket, AzureContainer, GoogleBucket {
    /**
     * Returns the store of the whole bucket.
     *
     * @param prefix the directory that the caller stays in; empty, or ends with {@code /}
     * @param deadline the time for an upload, as {@link GuardedStore#timeFor} extends it; sockets have no write timeout
     */
    ObjectStore open(String prefix, Duration deadline) throws IOException;

    /** The canonical URL of an encoded path, which is empty or starts with a slash. */
    String url(String path);

    /** See {@link StorageUrl#readerLocation}. */
    String readerLocation();

    /** See {@link StorageUrl#readerSettings}. */
    Map<String, String> readerSettings();

    default Conditions conditions() {
        return Conditions.HTTP;
    }

    /** A vendor's terms for the conditions of a write, and for the version of an object. */
    record Conditions(String ifAbsent, String ifUnchanged, String version) {
        static final Conditions HTTP = new Conditions("If-None-Match", "If-Match", "ETag");
    }
}
