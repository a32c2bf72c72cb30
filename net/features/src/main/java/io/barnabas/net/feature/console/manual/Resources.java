package io.barnabas.net.feature.console.manual;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the manual's files. */
final class Resources {

    /** The launcher of a checkout names its {@code docs} here, so that an edited page needs no build. */
    private static final Optional<Path> CHECKOUT =
            Optional.ofNullable(System.getenv("BARNABAS_MANUAL")).map(Path::of).filter(Files::isDirectory);

    private Resources() {}

    /** Reads a page or an image by its path below {@code docs/}. */
    static Optional<byte[]> document(String path) throws IOException {
        if (CHECKOUT.isEmpty()) {
            return read("docs/" + path);
        }
        Path file = CHECKOUT.get().resolve(path);
        return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    }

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
