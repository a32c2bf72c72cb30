/**
 * Share groups on the leaders of the partitions that they read (KIP-932): which member holds which records and until when,
 * and the state that is written at the groups' coordinators.
 */
@NullMarked
package io.barnabas.net.feature.share.partition;

import org.jspecify.annotations.NullMarked;
