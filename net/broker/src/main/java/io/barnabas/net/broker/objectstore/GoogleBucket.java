package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A bucket of Google Cloud Storage, or of another server of its JSON API. */
record GoogleBucket(String name, @Nullable URI endpoint) implements Bucket {
    @Override
    public ObjectStore open(String prefix, Duration deadline) throws IOException {
        return GoogleStore.open(this, deadline);
    }

    @Override
    public String readerLocation() {
        return "gs://" + name;
    }

    @Override
    public Map<String, String> readerSettings() {
        return endpoint == null ? Map.of() : Map.of("gcs.service.host", endpoint.toString());
    }

    @Override
    public String url(String path) {
        return "gs://" + name + path + StorageUrl.query(endpoint, null);
    }

    @Override
    public Conditions conditions() {
        return new Conditions("ifGenerationMatch=0", "ifGenerationMatch", "generation");
    }
}
