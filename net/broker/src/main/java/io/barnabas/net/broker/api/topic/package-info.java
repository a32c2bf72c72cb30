/** Handlers of topics, their partitions and replicas. */
@NullMarked
package io.barnabas.net.broker.api.topic;

import org.jspecify.annotations.NullMarked;
