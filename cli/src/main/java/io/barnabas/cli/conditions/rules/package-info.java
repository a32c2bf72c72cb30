/** The conditions under which nodes run, and the faults of their links, as values. */
@NullMarked
package io.barnabas.cli.conditions.rules;

import org.jspecify.annotations.NullMarked;
