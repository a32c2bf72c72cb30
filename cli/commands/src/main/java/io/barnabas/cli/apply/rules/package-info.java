/**
 * The file of {@code export} and {@code apply}, and the difference between a file and a cluster. Both are a {@link
 * io.barnabas.cli.apply.rules.Configuration}; {@link io.barnabas.cli.apply.rules.ApplyPlanner} turns the two into ordered changes.
 */
@NullMarked
package io.barnabas.cli.apply.rules;

import org.jspecify.annotations.NullMarked;
