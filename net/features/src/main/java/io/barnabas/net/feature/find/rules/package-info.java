/** The requests and answers of a search by key, the test of a record, and the order in which answers are merged. */
@NullMarked
package io.barnabas.net.feature.find.rules;

import org.jspecify.annotations.NullMarked;
