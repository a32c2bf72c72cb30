/**
 * What the services of links on one node report about their work. The package {@code link.status} gathers the reports of all
 * nodes. Times are ages, so that nodes need no common clock.
 */
@NullMarked
package io.barnabas.net.feature.copy.link.report;

import org.jspecify.annotations.NullMarked;
