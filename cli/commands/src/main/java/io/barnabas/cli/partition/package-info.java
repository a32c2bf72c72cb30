/** {@code barnabas partition}: shows the leaders and replicas of partitions, and moves, trims and repairs them. */
@NullMarked
package io.barnabas.cli.partition;

import org.jspecify.annotations.NullMarked;
