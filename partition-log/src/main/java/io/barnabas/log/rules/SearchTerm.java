package io.barnabas.log.rules;

import java.nio.ByteBuffer;

/** The part of a record by which it is searched. Bytes count from position to limit, and no reader moves either. */
public sealed interface SearchTerm {

    /** A key, which may be empty. */
    record Key(ByteBuffer key) implements SearchTerm {}

    /** A header with a value, which may be empty. */
    record Header(String name, ByteBuffer value) implements SearchTerm {}
}
