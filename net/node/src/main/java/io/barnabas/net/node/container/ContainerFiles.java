package io.barnabas.net.node.container;

import io.barnabas.net.node.container.rules.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Writes the files with which the node of a container starts. */
public final class ContainerFiles {

    private ContainerFiles() {}

    /**
     * Writes the settings, the files beside them and the credentials of the listed users.
     *
     * @param warning takes what does not keep the node from starting
     */
    public static void write(Outcome.Start start, Consumer<String> warning) throws IOException {
        for (String marker : start.markers()) {
            Files.write(withDirectory(marker), new byte[0]);
        }
        if (start.users().isPresent()) {
            leave(start.users().get(), warning);
        }
        for (Map.Entry<String, String> file : start.secretFiles().entrySet()) {
            writeSecret(withDirectory(file.getKey()), file.getValue());
        }
    }

    private static void leave(Outcome.Users users, Consumer<String> warning) throws IOException {
        try {
            users.listed().leaveIn(Path.of(users.directory()));
        } catch (IOException | IllegalArgumentException e) {
            if (users.areRequired()) {
                throw e;
            }
            warning.accept("cannot store the initial users in " + users.directory() + ": " + e);
        }
    }

    private static Path withDirectory(String name) throws IOException {
        Path file = Path.of(name).toAbsolutePath();
        Path directory = Objects.requireNonNull(file.getParent());
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        return file;
    }

    /** Writes in place and without fsync: the file may be a mount point, and each start writes it again. */
    private static void writeSecret(Path file, String text) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }
}
