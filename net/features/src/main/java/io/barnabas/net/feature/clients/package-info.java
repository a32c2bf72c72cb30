/** Lists the clients of the cluster, from the counts that each node keeps. */
@NullMarked
package io.barnabas.net.feature.clients;

import org.jspecify.annotations.NullMarked;
