/** The files that say who a node is, and the rule that decides from them how it enters the metadata quorum. */
@NullMarked
package io.barnabas.metadata.rules.identity;

import org.jspecify.annotations.NullMarked;
