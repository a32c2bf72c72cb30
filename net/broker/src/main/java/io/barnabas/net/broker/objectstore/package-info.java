/**
 * The object stores of tiered storage: an S3 bucket or a directory. {@link StorageUrl} names and
 * opens one, {@link GuardedStore} gives its calls their deadlines, and {@link StorageProbe} tests it before it is used.
 */
@NullMarked
package io.barnabas.net.broker.objectstore;

import org.jspecify.annotations.NullMarked;
