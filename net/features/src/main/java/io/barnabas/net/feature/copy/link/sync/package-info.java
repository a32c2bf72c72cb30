/**
 * Mirrors everything but records, on the leader of the metadata quorum: topics with their settings, offsets and settings of
 * groups, users, ACLs and quotas. {@link Synchronizer} is the entry point.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.sync;

import org.jspecify.annotations.NullMarked;
