/** Regular expressions that clients send. */
@NullMarked
package io.barnabas.metadata.rules.regex;

import org.jspecify.annotations.NullMarked;
