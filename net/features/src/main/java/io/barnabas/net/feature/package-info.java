/**
 * The optional features. Each has a class that implements {@link io.barnabas.net.broker.extension.Feature}, and
 * registers everything that the feature adds to a node. The broker knows none of them.
 */
@NullMarked
package io.barnabas.net.feature;

import org.jspecify.annotations.NullMarked;
