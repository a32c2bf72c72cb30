/**
 * Runs a node's replicas. {@link io.barnabas.log.replication.rules} decides what a replica does; this package brings it
 * events, and carries out the effects that it returns.
 *
 * <pre>
 *   other nodes --> PeerMonitor ---.                     .--> ReplicaLog --> LogWriter --> DiskWriter
 *   clients -----> LocalReplica ---+--> ReplicaDriver ---+--> FollowerStream --> Outbox
 *   the clock ---> Ticker ---------'    (rules)          '--> LeaderRole --> answers to clients
 * </pre>
 *
 * <p>All events and effects of one replica are handled one after the other on its {@link
 * io.barnabas.log.replication.Lane}. A lane never waits for the disk: what must be durable
 * first holds up the steps that follow, not the lane.
 */
@NullMarked
package io.barnabas.log.replication;

import org.jspecify.annotations.NullMarked;
