/**
 * The object stores of tiered storage: an S3 bucket or a directory. {@link io.barnabas.net.broker.objectstore.StorageUrl} names and
 * opens one, {@link io.barnabas.net.broker.objectstore.GuardedStore} gives its calls their deadlines, and {@link
 * io.barnabas.net.broker.objectstore.StorageProbe} tests it before it is used.
 */
@NullMarked
package io.barnabas.net.broker.objectstore;

import org.jspecify.annotations.NullMarked;
