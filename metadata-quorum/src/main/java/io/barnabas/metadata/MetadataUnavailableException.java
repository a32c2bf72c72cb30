package io.barnabas.metadata;

import io.barnabas.tasks.Waits;
import org.jspecify.annotations.Nullable;

/** No majority of the metadata quorum answered in time. The proposed command may still take effect. */
public final class MetadataUnavailableException extends Exception {

    static final Waits<MetadataUnavailableException> WAITS =
            Waits.failingWith(e -> new MetadataUnavailableException("this node is stopping", e));

    private static final long serialVersionUID = 1L;

    public MetadataUnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
