/** Handlers of the cluster: its nodes, voters, features and metrics. */
@NullMarked
package io.barnabas.net.broker.api.cluster;

import org.jspecify.annotations.NullMarked;
