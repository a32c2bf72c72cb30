/** The status, page and metrics of tiered storage. The uploads are in {@code io.barnabas.log.tier}. */
@NullMarked
package io.barnabas.net.feature.tier;

import org.jspecify.annotations.NullMarked;
