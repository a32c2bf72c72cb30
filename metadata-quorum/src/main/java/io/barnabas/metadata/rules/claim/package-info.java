/** The ownership of a cluster's directory in the remote storage. */
@NullMarked
package io.barnabas.metadata.rules.claim;

import org.jspecify.annotations.NullMarked;
