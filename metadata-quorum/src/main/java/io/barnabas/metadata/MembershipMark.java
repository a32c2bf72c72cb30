package io.barnabas.metadata;

import io.barnabas.metadata.rules.identity.NodeIdentity.MemberState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.util.AtomicFileOutputStream;

/**
 * A small file beside the Raft storage that says whether this node has been a member of the metadata quorum. The file
 * stays when only the storage is deleted.
 */
final class MembershipMark {

    private final Path file;

    /** @param storage directory of the Raft storage */
    MembershipMark(Path storage) {
        this.file = storage.resolveSibling(storage.getFileName() + "-membership");
    }

    Path file() {
        return file;
    }

    MemberState read() throws IOException {
        if (!Files.exists(file)) {
            return MemberState.UNKNOWN;
        }
        String written = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        try {
            return MemberState.valueOf(written);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    file + " is damaged: expected MEMBER or RETURNING. Write RETURNING into the file if the"
                            + " node has lost its metadata; otherwise write MEMBER",
                    e);
        }
    }

    /** Writes the state, durably on return. */
    void write(MemberState state) throws IOException {
        try (AtomicFileOutputStream out = new AtomicFileOutputStream(file.toFile())) {
            out.write((state + "\n").getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
