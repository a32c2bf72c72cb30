package io.barnabas.chaos.run;

import io.barnabas.chaos.bucket.FaultyProxy;
import io.barnabas.chaos.bucket.S3Server;
import io.barnabas.chaos.bucket.UnreliableStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The S3 server of a run and its proxy. They start before the nodes and end after them. */
record S3Bucket(S3Server server, FaultyProxy proxy, long seed) implements AutoCloseable {
    /** Longer than another replica needs to become the leader and write its manifest. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(8);

    static S3Bucket start(Path directory, int nodes, long seed) throws IOException {
        S3Server server = S3Server.start(directory, nodes);
        try {
            return new S3Bucket(server, new FaultyProxy(server.address(), seed, LONGEST_DELAY), seed);
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    String url() {
        return "s3://" + S3Server.BUCKET + "/" + UnreliableStore.PREFIX + "?endpoint=" + proxy.endpoint();
    }

    @Override
    public void close() throws IOException {
        try (server) {
            proxy.close();
        }
    }
}
