/** The rules of a share group's deliveries in one partition (KIP-932), as pure functions: the time is an argument. */
@NullMarked
package io.barnabas.net.feature.share.rules;

import org.jspecify.annotations.NullMarked;
