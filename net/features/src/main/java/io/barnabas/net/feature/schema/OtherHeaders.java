package io.barnabas.net.feature.schema;

import io.barnabas.log.rules.Pieces;
import org.jspecify.annotations.Nullable;

/** A second reader of a record's headers. A record can be read only once, so the validation of its schemas passes them on. */
public interface OtherHeaders {

    /** Begins a header, and returns the receiver of its name. */
    Pieces name();

    /** Returns the receiver of the value of the header whose name was read last; null to skip it. */
    @Nullable
    Pieces value();

    /** Whether the record, whose headers have all been read, needs schemas. */
    boolean needsSchemas();
}
