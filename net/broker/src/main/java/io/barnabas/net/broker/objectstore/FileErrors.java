package io.barnabas.net.broker.objectstore;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;

/** The translation of the file system's exceptions, whose message is often a path alone, into messages with a cause. */
final class FileErrors {
    interface Work<T> {
        T run() throws IOException;
    }

    private FileErrors() {}

    /** Runs file operations. Their own {@link NoSuchFileException} does not get out, where it would mean a missing object. */
    static <T> T explaining(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (FileSystemException e) {
            throw explained(e);
        } catch (DirectoryIteratorException e) {
            throw new IOException("cannot list a directory: " + e.getMessage(), e);
        }
    }

    static IOException explained(FileSystemException e) {
        String reason = switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            case FileAlreadyExistsException _, NotDirectoryException _ -> "not a directory";
            default -> Objects.requireNonNullElse(e.getReason(), e.getClass().getSimpleName());
        };
        return new IOException(e.getFile() + ": " + reason, e);
    }
}
