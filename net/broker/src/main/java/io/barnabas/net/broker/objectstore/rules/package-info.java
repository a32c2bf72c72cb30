/** The ownership of a cluster's directory in the remote storage. */
@NullMarked
package io.barnabas.net.broker.objectstore.rules;

import org.jspecify.annotations.NullMarked;
