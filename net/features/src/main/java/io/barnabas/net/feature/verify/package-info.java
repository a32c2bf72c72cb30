/**
 * Finds replicas of a partition that differ, and replaces them. {@code PartitionVerifier} runs one comparison and stores its
 * result, for {@code BackgroundVerification} and for {@code RequestedVerifications}. {@code ReplicaReplacement} repairs.
 */
@NullMarked
package io.barnabas.net.feature.verify;

import org.jspecify.annotations.NullMarked;
