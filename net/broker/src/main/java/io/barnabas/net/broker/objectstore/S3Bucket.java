package io.barnabas.net.broker.objectstore;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/** A bucket as a storage URL names it. The environment supplies an endpoint or a region that the URL leaves out. */
record S3Bucket(
        String name, @Nullable URI endpoint, @Nullable String region) {}
