package io.barnabas.net.common.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Replaces small files as a whole, so that a crash leaves the old content or the new one. */
public final class DurableFile {

    private static final FileAttribute<?>[] AS_USUAL = {};
    private static final FileAttribute<?>[] SECRET = {
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
    };

    private DurableFile() {}

    /** Replaces a file; the text is on disk when this returns. An existing file keeps its owner and its permissions. */
    public static void replace(Path file, String text) throws IOException {
        replace(file, text, true, AS_USUAL);
    }

    /** Replaces a file with secrets: a new one is accessible to its owner only, an existing one loses access for others. */
    public static void replaceSecret(Path file, String text) throws IOException {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        replace(file, text, false, posix ? SECRET : AS_USUAL);
    }

    private static void replace(Path file, String text, boolean forEverybody, FileAttribute<?>... attributes)
            throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(draft);
        try (FileChannel channel =
                FileChannel.open(draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
            if (Files.exists(file)) {
                copyAccess(file, draft, forEverybody);
            }
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(file.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    /** Copies permissions, and for root the owner too; other users cannot give files away. */
    private static void copyAccess(Path from, Path to, boolean forEverybody) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(from, PosixFileAttributes.class);
        if (Files.getAttribute(to, "unix:uid").equals(0)) {
            view.setOwner(wanted.owner());
            view.setGroup(wanted.group());
        }
        Set<PosixFilePermission> permissions = wanted.permissions();
        if (!forEverybody) {
            permissions.removeAll(PosixFilePermissions.fromString("------rwx"));
        }
        view.setPermissions(permissions);
    }
}
