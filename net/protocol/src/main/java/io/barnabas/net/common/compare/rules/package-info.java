/** Describes the source and the result of a copy in the same terms, and finds the differences between them. */
@NullMarked
package io.barnabas.net.common.compare.rules;

import org.jspecify.annotations.NullMarked;
