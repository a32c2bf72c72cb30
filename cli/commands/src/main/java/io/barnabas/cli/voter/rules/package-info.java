/** Predicts the outcome of changes to the metadata quorum. */
@NullMarked
package io.barnabas.cli.voter.rules;

import org.jspecify.annotations.NullMarked;
