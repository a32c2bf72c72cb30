/** The time of day on which the nodes agree, by which scheduled records are due. */
@NullMarked
package io.barnabas.net.clock;

import org.jspecify.annotations.NullMarked;
