/** The commands that list, register, check, compare, delete and import the schemas of a registry. */
@NullMarked
package io.barnabas.cli.schema;

import org.jspecify.annotations.NullMarked;
