/**
 * Ends a link and opens its topics to clients. {@link Failover} does so at once, whatever has
 * become of the source. {@link Drain} first closes the source, copies the rest and compares both
 * clusters. Both run on the leader of the metadata quorum.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.failover;

import org.jspecify.annotations.NullMarked;
