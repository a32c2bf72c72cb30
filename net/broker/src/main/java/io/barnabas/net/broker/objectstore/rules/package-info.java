/** The names of a cluster's objects that need no store to be read. */
@NullMarked
package io.barnabas.net.broker.objectstore.rules;

import org.jspecify.annotations.NullMarked;
