package io.barnabas.net.node.data;

import io.barnabas.metadata.rules.identity.IdentityFile;
import io.barnabas.net.common.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stores the random id that the first voter gives the metadata log when it founds a cluster. The file is in the Raft storage, so
 * that it is copied and lost with the log. It has the id twice, because a damaged id would shut the node out of its cluster.
 */
public final class FoundingFile {

    private final Path file;

    /** @param directory the data directory with the metadata */
    public FoundingFile(Path directory) {
        this.file = directory.resolve("metadata", IdentityFile.FOUNDING_ID.fileName());
    }

    /** Returns the id; "" when the file is missing or damaged, and the node has to learn it from the others. */
    public String read() throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        String[] lines = Files.readString(file, StandardCharsets.ISO_8859_1).split("\n", -1);
        return lines.length == 3 && lines[0].equals(lines[1]) ? lines[0] : "";
    }

    /** Replaces the file, durably on return. */
    public synchronized void write(String id) throws IOException {
        DurableFile.replace(file, (id + "\n").repeat(2));
    }
}
