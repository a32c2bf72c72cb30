/**
 * The schema registry of a node: follows the topic {@code _schemas}, has its leader append changes, and validates the schema
 * ids of produced records. The decisions are in {@code rules}, the three kinds of schemas in {@code format}.
 */
@NullMarked
package io.barnabas.net.feature.schema;

import org.jspecify.annotations.NullMarked;
