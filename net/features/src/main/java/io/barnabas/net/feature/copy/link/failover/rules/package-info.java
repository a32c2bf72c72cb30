/** The requests and reports of a failover, and the rules that say what may be lost and when a drain can go on. */
@NullMarked
package io.barnabas.net.feature.copy.link.failover.rules;

import org.jspecify.annotations.NullMarked;
