/** The sessions of the console. */
@NullMarked
package io.barnabas.net.broker.http.rules;

import org.jspecify.annotations.NullMarked;
