/** The decisions of a recovery of the metadata quorum. */
@NullMarked
package io.barnabas.net.node.recovery.rules;

import org.jspecify.annotations.NullMarked;
