/** The comparison of a partition's replicas, which begins at {@code ReplicaComparison}, and its messages. */
@NullMarked
package io.barnabas.net.feature.verify.rules;

import org.jspecify.annotations.NullMarked;
