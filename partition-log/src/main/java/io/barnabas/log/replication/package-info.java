/**
 * Runs a node's replicas. {@link io.barnabas.log.replication.rules} decides what a replica does; this package brings it
 * events, and carries out the effects that it returns.
 *
 * <pre>
 *   other nodes --> PeerMonitor ---.                     .--> ReplicaLog --> disk threads
 *   clients -----> LocalReplica ---+--> ReplicaDriver ---+--> FollowerStream --> ReplicaNetwork
 *   the clock ---> PeerMonitor ----'    (rules)          '--> LeaderTerm --> answers to clients
 * </pre>
 *
 * <p>All events and effects of one replica are handled one after the other on its {@link
 * io.barnabas.log.replication.Lane}, by the threads that bring them. No thread waits for the disk: what must be durable
 * first holds up the steps that follow, not the thread.
 */
@NullMarked
package io.barnabas.log.replication;

import org.jspecify.annotations.NullMarked;
