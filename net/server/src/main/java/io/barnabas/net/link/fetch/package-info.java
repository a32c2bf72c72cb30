/**
 * Mirrors the records of links. The leader of each mirror partition fetches them with a {@link io.barnabas.net.mirror.Mirror},
 * and appends them to its own replica.
 */
@NullMarked
package io.barnabas.net.link.fetch;

import org.jspecify.annotations.NullMarked;
