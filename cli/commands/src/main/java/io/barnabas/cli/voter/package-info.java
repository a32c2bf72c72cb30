/** The commands of {@code barnabas quorum} that show and change the voters of a running cluster. */
@NullMarked
package io.barnabas.cli.voter;

import org.jspecify.annotations.NullMarked;
