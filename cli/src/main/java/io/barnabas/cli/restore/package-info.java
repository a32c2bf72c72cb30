/**
 * {@code barnabas restore}. The {@link io.barnabas.cli.restore.RestorePlanner} reads the store and decides what comes back; a
 * {@link io.barnabas.cli.restore.Restoration} carries that out through the Kafka protocol, in steps that may all be repeated, and ends
 * with a {@link io.barnabas.cli.restore.RestoreVerification}. A {@link io.barnabas.cli.restore.DryRun} applies its checks without its changes.
 */
@NullMarked
package io.barnabas.cli.restore;

import org.jspecify.annotations.NullMarked;
