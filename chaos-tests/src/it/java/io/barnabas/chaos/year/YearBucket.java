package io.barnabas.chaos.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.bucket.S3Server;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/** The remote storage: an S3 server if the variable {@code WEED} names SeaweedFS's program, or else a directory. */
record YearBucket(Path directory, Optional<S3Server> server) implements AutoCloseable {
    private static final Pattern SIZE = Pattern.compile("<Size>(\\d+)</Size>");

    static YearBucket start(Path directory, int nodes) throws IOException {
        Files.createDirectories(directory);
        return new YearBucket(
                directory,
                System.getenv("WEED") == null ? Optional.empty() : Optional.of(S3Server.start(directory, nodes)));
    }

    String url() {
        return server.isEmpty() ? "file://" + directory : "s3://" + S3Server.BUCKET + "/year?endpoint=" + endpoint();
    }

    Collection<Long> objectSizes() throws IOException {
        if (server.isEmpty()) {
            return MeasuredNode.sizes(directory.toFile()).values();
        }
        try (InputStream in = URI.create(endpoint() + "/" + S3Server.BUCKET + "?list-type=2&max-keys=10000")
                .toURL()
                .openStream()) {
            String listing = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(listing).contains("<IsTruncated>false");
            return SIZE.matcher(listing)
                    .results()
                    .map(size -> Long.parseLong(size.group(1)))
                    .toList();
        }
    }

    private String endpoint() {
        return "http://127.0.0.1:" + server.orElseThrow().address().getPort();
    }

    @Override
    public void close() {
        server.ifPresent(S3Server::close);
    }
}
