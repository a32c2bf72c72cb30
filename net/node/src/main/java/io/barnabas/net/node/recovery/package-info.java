/**
 * The recovery of a cluster that has lost the majority of its voters.
 *
 * <ol>
 *   <li>{@link io.barnabas.net.node.recovery.QuorumRecovery} asks all nodes, and replaces the metadata of one stopped survivor,
 *       which becomes the only voter of a new recovery epoch.
 *   <li>Any other node learns of that epoch from its first connection to a node that has it, and stops if the plan
 *       named it. At its next start {@link
 *       io.barnabas.net.node.recovery.NodeRecovery} lets it go on if it is a survivor or has no data, and else refuses it.
 *   <li>{@link io.barnabas.net.node.recovery.RecoveryFinisher} waits for the survivors and brings the partitions back. Until then
 *       no node serves clients.
 * </ol>
 */
@NullMarked
package io.barnabas.net.node.recovery;

import org.jspecify.annotations.NullMarked;
