/**
 * The status of links. {@link LinkSurvey} asks all nodes for their reports, the package
 * {@code rules} turns them into one status for each link, and {@link LinkCheckpoints} stores a
 * summary in the metadata.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.status;

import org.jspecify.annotations.NullMarked;
