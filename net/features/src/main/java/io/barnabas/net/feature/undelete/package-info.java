/** Deleted topics that can be brought back. {@code KeptTopicRules} decides, and the nodes stop and keep the replicas. */
@NullMarked
package io.barnabas.net.feature.undelete;

import org.jspecify.annotations.NullMarked;
