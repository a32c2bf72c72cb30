/**
 * Mirrors the records of links. The leader of each mirror partition fetches them with a
 * {@link io.barnabas.net.feature.copy.mirror.Mirror}, and appends them to its own replica.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.fetch;

import org.jspecify.annotations.NullMarked;
