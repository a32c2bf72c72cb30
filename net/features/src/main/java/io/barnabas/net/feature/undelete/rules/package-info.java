/** The decisions about the replicas of deleted topics. */
@NullMarked
package io.barnabas.net.feature.undelete.rules;

import org.jspecify.annotations.NullMarked;
