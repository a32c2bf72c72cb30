package io.barnabas.log.segment;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * The written part of a file to which a log appends.
 *
 * @param isUnchanged whether the file still begins with these bytes. It is exact once the log is closed, until it is opened again
 */
public record FilePrefix(Path file, long bytes, BooleanSupplier isUnchanged) {}
