package io.barnabas.net.node.data;

import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.net.common.file.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An empty file which records that a directory was formatted to join a cluster, so that its node never founds one. */
public final class JoinMark {

    static final String FILE = IdentityFile.JOIN.fileName();

    private JoinMark() {}

    /** Marks the data directory with the metadata, durably on return. */
    public static void write(Path directory) throws IOException {
        DurableFile.replace(Files.createDirectories(directory).resolve(FILE), "");
    }

    /** Whether a directory has the mark, or may have it. */
    public static boolean isIn(Path directory) {
        return !Files.notExists(directory.resolve(FILE));
    }
}
