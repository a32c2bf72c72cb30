/** The parts of a node that every cluster uses. {@link Broker} is their entry point. */
@NullMarked
package io.barnabas.net.broker;

import org.jspecify.annotations.NullMarked;
