/** Decides which topics of another cluster are copied, with which settings, and whether a copy still continues its original. */
@NullMarked
package io.barnabas.net.feature.copy.mirror.rules;

import org.jspecify.annotations.NullMarked;
