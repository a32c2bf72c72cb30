/**
 * The reports of the link services on one node about their work. The package {@code link.status} gathers the reports of all
 * nodes. Times are ages, so that nodes need no common clock.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.report;

import org.jspecify.annotations.NullMarked;
