/**
 * Copying between clusters: {@code mirror} copies records with their offsets, {@code link} keeps a standby cluster with
 * it, and {@code compare} verifies a copy.
 */
@NullMarked
package io.barnabas.net.feature.copy;

import org.jspecify.annotations.NullMarked;
