package io.barnabas.net.feature.console.manual;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads the manual's files from the jar. */
final class Resources {

    private Resources() {}

    static Optional<byte[]> read(String resource) throws IOException {
        try (InputStream file = Resources.class.getResourceAsStream(resource)) {
            return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
        }
    }

    static String text(String resource) throws IOException {
        return new String(
                read(resource).orElseThrow(() -> new IOException("the manual has no file " + resource)),
                StandardCharsets.UTF_8);
    }
}
