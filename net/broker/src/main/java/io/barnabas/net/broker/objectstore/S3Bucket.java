package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A bucket as a storage URL names it. The environment supplies an endpoint or a region that the URL leaves out. */
record S3Bucket(
        String name, @Nullable URI endpoint, @Nullable String region) implements Bucket {
    @Override
    public ObjectStore open(String prefix, Duration deadline) throws IOException {
        return new S3Store(this, deadline);
    }

    @Override
    public String readerLocation() {
        return "s3://" + name;
    }

    @Override
    public Map<String, String> readerSettings() {
        Map<String, String> settings = new TreeMap<>();
        if (endpoint != null) {
            settings.putAll(Map.of("s3.endpoint", endpoint.toString(), "s3.path-style-access", "true"));
        }
        if (region != null) {
            settings.put("client.region", region);
        }
        return settings;
    }

    @Override
    public String url(String path) {
        return "s3://" + name + path + StorageUrl.query(endpoint, region);
    }
}
