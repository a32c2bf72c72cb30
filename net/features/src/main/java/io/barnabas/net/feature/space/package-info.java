/** Spaces: the prefixes of teams, their limits, and their use. */
@NullMarked
package io.barnabas.net.feature.space;

import org.jspecify.annotations.NullMarked;
