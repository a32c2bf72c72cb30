package io.barnabas.metadata;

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

    /** The node's membership in the quorum. */
    enum State {
        /** The node was never a member, or has lost this file too. */
        UNKNOWN,
        /** The node has been a member. */
        MEMBER,
        /** The node has lost its storage, and with it its vote, which it gets back when it has caught up. */
        RETURNING
    }

    private final Path file;

    /** @param storage directory of the Raft storage */
    MembershipMark(Path storage) {
        this.file = storage.resolveSibling(storage.getFileName() + "-membership");
    }

    Path file() {
        return file;
    }

    State read() throws IOException {
        if (!Files.exists(file)) {
            return State.UNKNOWN;
        }
        String written = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        try {
            return State.valueOf(written);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    file + " is damaged: expected MEMBER or RETURNING. Write RETURNING into the file if the"
                            + " node has lost its metadata; otherwise write MEMBER",
                    e);
        }
    }

    /** Writes the state, durably on return. */
    void write(State state) throws IOException {
        try (AtomicFileOutputStream out = new AtomicFileOutputStream(file.toFile())) {
            out.write((state + "\n").getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
