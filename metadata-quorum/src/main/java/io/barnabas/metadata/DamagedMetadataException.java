package io.barnabas.metadata;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A file of the metadata quorum is damaged; the message names it and says how the node gets its metadata back. */
public final class DamagedMetadataException extends IOException {

    private static final long serialVersionUID = 1L;

    private final String damage;

    /** @param storage the directory to move away, so that the node gets its content from the other voters again */
    DamagedMetadataException(Path file, String validationError, Path storage, @Nullable Throwable cause) {
        this(file + " is damaged: " + validationError, storage, cause);
    }

    private DamagedMetadataException(String damage, Path storage, @Nullable Throwable cause) {
        super(
                damage + ". If other voters of the metadata quorum are running, move " + storage
                        + " elsewhere and restart this node, which then fetches the metadata from them. If there"
                        + " are no other voters, see docs/operate/clones.md",
                cause);
        this.damage = damage;
    }

    /** The description of the damage, without the advice for its repair. */
    String damage() {
        return damage;
    }
}
