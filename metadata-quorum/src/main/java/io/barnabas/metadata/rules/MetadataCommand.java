package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.DelegationToken;
import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.codec.Tag;
import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.DiskMarks;
import io.barnabas.metadata.rules.image.Endpoint;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.transaction.TransactionRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A change proposed to the metadata quorum. A released command never changes its meaning: a new meaning is a new
 * command.
 */
public sealed interface MetadataCommand {

    /** An empty report of leaders, which changes nothing; like any command, it is answered when the node has applied it. */
    MetadataCommand NOTHING = new LeadersElected(List.of());

    /**
     * Names the cluster; the first command of every cluster. Refused when the cluster has another id already. It starts at
     * the level that all releases can run at.
     */
    @Tag(2)
    record InitCluster(@Tag(1) String clusterId) implements MetadataCommand {}

    /** As {@link InitCluster}, at another feature level; a cluster that has its id already keeps its level. */
    @Tag(19)
    record InitClusterAtLevel(
            @Tag(1) String clusterId, @Tag(2) int featureLevel) implements MetadataCommand {}

    /** Raises {@link MetadataImage#featureLevel}; a lower level changes nothing. Releases that cannot run at it stop. */
    @Tag(20)
    record RaiseFeatureLevel(@Tag(1) int featureLevel) implements MetadataCommand {}

    /**
     * Registers a node's process when it starts; the reply is its {@link CommandReply.NodeEpoch}. The node starts
     * unfenced. Refused with {@link Refusal#INCONSISTENT_CLUSTER_ID} when it belongs to another cluster.
     *
     * @param storage identifies the node's disks, and changes with them
     * @param kept the incarnations, by {@link PartitionIds}, of replicas that the node still has on other disks when
     *     its storage is new; they are not lost
     * @param newestLevel the highest feature level that the node's release can run at; refused when the cluster's is
     *     above it
     */
    @Tag(3)
    record RegisterNode(
            @Tag(1) String clusterId,
            @Tag(2) int nodeId,
            @Tag(3) UUID incarnation,
            @Tag(4) List<Endpoint> listeners,
            @Tag(5) String metadataAddress,
            @Tag(6) String partitionAddress,
            @Tag(7) Optional<String> rack,
            @Tag(8) UUID storage,
            @Tag(9) Map<UUID, Long> kept,
            @Tag(value = 10, absent = FeatureLevels.OLDEST) int newestLevel)
            implements MetadataCommand {

        public RegisterNode {
            kept = Map.copyOf(kept);
        }

        public RegisterNode withoutKept() {
            return new RegisterNode(
                    clusterId,
                    nodeId,
                    incarnation,
                    listeners,
                    metadataAddress,
                    partitionAddress,
                    rack,
                    storage,
                    Map.of(),
                    newestLevel);
        }

        /** Registers a node that still has its storage, or never had another. */
        public RegisterNode(
                String clusterId,
                int nodeId,
                UUID incarnation,
                List<Endpoint> listeners,
                String metadataAddress,
                String partitionAddress,
                Optional<String> rack,
                UUID storage) {
            this(
                    clusterId,
                    nodeId,
                    incarnation,
                    listeners,
                    metadataAddress,
                    partitionAddress,
                    rack,
                    storage,
                    Map.of(),
                    FeatureLevels.NEWEST);
        }
    }

    /** Fences a node from which the quorum's leader has not heard, or which shuts down. Refused when the epoch is stale. */
    @Tag(4)
    record FenceNode(@Tag(1) int nodeId, @Tag(2) long epoch) implements MetadataCommand {}

    /** Unfences a node from which the leader hears again. Refused when the epoch is stale. */
    @Tag(5)
    record UnfenceNode(@Tag(1) int nodeId, @Tag(2) long epoch) implements MetadataCommand {}

    /**
     * Notes that the replicas which the node held when it started have all that was committed. Forgotten when the node
     * is fenced. Refused when the epoch is stale.
     */
    @Tag(15)
    record NodeCaughtUp(@Tag(1) int nodeId, @Tag(2) long epoch) implements MetadataCommand {}

    /**
     * Reports a node's file to the {@link ClusterDefaults}. Refused when the epoch is stale. Needs {@link
     * FeatureLevels.Feature#STORED_DEFAULTS}.
     *
     * @param voters the voters of the quorum, some of which have not registered yet in a new cluster
     */
    @Tag(140)
    record ReportDefaults(
            @Tag(1) int nodeId,
            @Tag(2) long epoch,
            @Tag(3) ClusterDefaults.NodeFile file,
            @Tag(4) List<Integer> voters) implements MetadataCommand {}

    /**
     * Reports the {@link DiskMarks} that are durable in a node's directories. Refused when the epoch is stale. Needs {@link
     * FeatureLevels.Feature#DISK_MARKS}.
     */
    @Tag(141)
    record ReportDiskMarks(
            @Tag(1) int nodeId, @Tag(2) long epoch, @Tag(3) Map<UUID, Long> marks) implements MetadataCommand {

        public ReportDiskMarks {
            marks = Map.copyOf(marks);
        }
    }

    /** Forgets a node that is gone for good. Refused while a partition names it as replica. */
    @Tag(6)
    record UnregisterNode(@Tag(1) int nodeId) implements MetadataCommand {}

    /**
     * Reserves an id for a new node; the reply is {@link CommandReply.NodeId}. Needs {@link FeatureLevels.Feature#NODE_IDS}.
     *
     * @param above the highest id that the proposer knows from elsewhere than the metadata
     */
    @Tag(70)
    record ReserveNodeId(@Tag(1) int above) implements MetadataCommand {}

    /**
     * Creates the topic {@code __consumer_offsets} unless it exists, and has the group store give offsets in it to some of the
     * records that were stored before. It is repeated until all have one. Needs {@link FeatureLevels.Feature#OFFSETS_TOPIC}.
     *
     * @param topicId random, drawn by the proposer
     */
    @Tag(71)
    record PrepareOffsetsTopic(@Tag(1) UUID topicId, @Tag(2) int partitions) implements MetadataCommand {}

    /**
     * Creates a topic; the reply is {@link CommandReply.TopicCreated}, or {@link CommandReply.Done} for a topic of
     * many partitions in a cluster with {@link FeatureLevels.Feature#LARGE_TOPICS}.
     *
     * @param topicId random, drawn by the proposer; also the seed of the placement
     * @param partitions the number of partitions, ignored when {@code assignments} is given
     * @param replicationFactor replicas of each partition, ignored when {@code assignments} is given
     * @param assignments replica lists by partition number, or empty for placement by the quorum
     * @param configs overrides, already validated by the proposer
     */
    @Tag(7)
    record CreateTopic(
            @Tag(1) UUID topicId,
            @Tag(2) String name,
            @Tag(3) int partitions,
            @Tag(4) int replicationFactor,
            @Tag(5) List<List<Integer>> assignments,
            @Tag(6) Map<String, String> configs)
            implements MetadataCommand {}

    /** Grows a topic to {@code total} partitions; {@code assignments} are those of the new ones, or empty. */
    @Tag(8)
    record CreatePartitions(
            @Tag(1) String topic, @Tag(2) int total, @Tag(3) List<List<Integer>> assignments)
            implements MetadataCommand {}

    /** Deletes a topic; its nodes then erase their replicas. */
    @Tag(9)
    record DeleteTopic(@Tag(1) UUID topicId) implements MetadataCommand {}

    /** Sets and unsets config keys of one resource, in one step. */
    @Tag(10)
    record AlterConfigs(
            @Tag(1) ConfigResource resource,
            @Tag(2) Map<String, String> set,
            @Tag(3) List<String> unset) implements MetadataCommand {}

    /**
     * The form of {@link SafetyCommand.ReplaceClaim} at level 10.
     */
    @Tag(130)
    record ReplaceStorageClaim(
            @Tag(1) String expected,
            @Tag(2) String claim,
            @Tag(3) Optional<Long> historySeed) implements MetadataCommand {

        public ReplaceStorageClaim(String expected, String claim) {
            this(expected, claim, Optional.empty());
        }
    }

    /** Reports elected leaders of partitions; a report with an epoch not above the known one is ignored. */
    @Tag(11)
    record LeadersElected(@Tag(1) List<ElectedLeader> leaders) implements MetadataCommand {}

    /** One entry of {@link LeadersElected}: the node leads the partition in that leader epoch. */
    record ElectedLeader(
            @Tag(1) UUID topicId,
            @Tag(2) int partition,
            @Tag(3) int leader,
            @Tag(4) int leaderEpoch) {}

    /** Reserves producer ids for a node; the reply is {@link CommandReply.ProducerIds}. */
    @Tag(12)
    record AllocateProducerIds(@Tag(1) int nodeId, @Tag(2) int count) implements MetadataCommand {}

    /**
     * Begins to move a partition to other replicas; its leader carries this out. The first replica is the preferred
     * leader.
     *
     * @param mayChangeReplicationFactor whether {@code target} may be more or fewer replicas than there were
     */
    @Tag(30)
    record ReassignPartition(
            @Tag(1) UUID topicId,
            @Tag(2) int partition,
            @Tag(3) List<Integer> target,
            @Tag(4) boolean mayChangeReplicationFactor)
            implements MetadataCommand {}

    /** Begins to move a partition back to the replicas that it had before its reassignment. */
    @Tag(31)
    record CancelReassignment(@Tag(1) UUID topicId, @Tag(2) int partition) implements MetadataCommand {}

    /**
     * Changes the members of partitions, whose votes and copies count; skips partitions whose members have changed
     * meanwhile.
     */
    @Tag(34)
    record ChangeMembers(@Tag(1) List<MembersChange> changes) implements MetadataCommand {}

    /**
     * One entry of {@link ChangeMembers}.
     *
     * @param generation {@link PartitionMembers#generation} of the members that the change is based on
     * @param nodes for {@link Kind#BEGIN} the nodes of the next members, for {@link Kind#GO_ALONE} the one that stays
     */
    record MembersChange(
            @Tag(1) UUID topicId,
            @Tag(2) int partition,
            @Tag(3) long generation,
            @Tag(4) Kind kind,
            @Tag(5) List<Integer> nodes) {

        /** The kind of change. */
        public enum Kind {
            /** Begins a joint configuration: from now on the next members decide too. */
            @Tag(1)
            BEGIN,
            /** Gives up the change that is under way. */
            @Tag(2)
            TAKE_BACK,
            /**
             * Ends the joint configuration: the next members have all that was committed, as the leader says, and
             * decide alone.
             */
            @Tag(3)
            END,
            /** Lets one of two members go on alone, since the other is lost. */
            @Tag(4)
            GO_ALONE
        }
    }

    /**
     * Makes the replica of a node start anew, since its files are lost or damaged. Refused while the other replicas
     * could not go on without it.
     */
    @Tag(35)
    record RenewReplica(
            @Tag(1) UUID topicId,
            @Tag(2) int partition,
            @Tag(3) int node) implements MetadataCommand {}

    /**
     * Gives new epochs to those of the shards that the node coordinates, so that its earlier proposals can no longer
     * take effect. Refused when the node's epoch is stale.
     */
    @Tag(13)
    record RenewCoordinators(
            @Tag(1) int nodeId,
            @Tag(2) long nodeEpoch,
            @Tag(3) List<Integer> shards) implements MetadataCommand {}

    /**
     * Gives shards of groups to other nodes. Moves whose epoch is stale, or whose node is not live, are left out. Needs {@link
     * FeatureLevels.Feature#COORDINATION_AT_LEADER}.
     */
    @Tag(170)
    record MoveShards(@Tag(1) List<ShardMove> moves) implements MetadataCommand {}

    /** The move of a shard from the coordinator with that epoch to a node. */
    record ShardMove(
            @Tag(1) int shard, @Tag(2) long epoch, @Tag(3) int nodeId) {}

    /**
     * Writes records of groups and transactions; the reply is {@link CommandReply.GroupRecordsAppended}. Shards whose
     * epoch is stale, or whose number was applied before, are left out, the others written. The whole command is refused if a
     * shard's number comes before its predecessor.
     */
    @Tag(14)
    record AppendGroupRecords(@Tag(1) List<ShardRecords> shards) implements MetadataCommand {}

    /**
     * Records of one shard, in order.
     *
     * @param epoch the epoch of the shard's {@link Coordinator}, which writes them
     * @param transactions written after the others
     * @param number counts the coordinator's proposals for the shard in this epoch, from 1. Needs {@link
     *     FeatureLevels.Feature#COORDINATION_AT_LEADER}.
     */
    record ShardRecords(
            @Tag(1) int shard,
            @Tag(2) long epoch,
            @Tag(3) List<GroupRecord> records,
            @Tag(4) List<TransactionRecord> transactions,
            @Tag(5) long number) {

        /** The number of records that have no place in the order of the coordinator's proposals. */
        public static final long UNNUMBERED = 0;

        /** Records without a number. */
        public ShardRecords(int shard, long epoch, List<GroupRecord> records, List<TransactionRecord> transactions) {
            this(shard, epoch, records, transactions, UNNUMBERED);
        }

        /** Records of groups alone. */
        public ShardRecords(int shard, long epoch, List<GroupRecord> records) {
            this(shard, epoch, records, List.of());
        }
    }

    /**
     * Recovers a partition that has lost its majority, from one replica alone. Records that only other replicas have
     * acknowledged are given up. Refused while a majority is live. When no replica is well, one that has failed goes on
     * with what is left of its files.
     *
     * @param failed nodes that run, but whose replicas have reported that they stopped, with the {@link NodeInfo#epoch}
     *     of the report: a node that was restarted since may have the replica back
     * @param canHaveFailed whether a failed replica may go on; false in commands of older releases, which all nodes
     *     refused
     */
    @Tag(33)
    record RecoverPartition(
            @Tag(1) UUID topicId,
            @Tag(2) int partition,
            @Tag(3) int node,
            @Tag(4) Map<Integer, Long> failed,
            @Tag(5) boolean canHaveFailed)
            implements MetadataCommand {

        public RecoverPartition {
            failed = Map.copyOf(failed);
        }
    }

    /** Gives partitions the replicas with which they continue. Refused unless a recovery of the quorum is unfinished. */
    @Tag(36)
    record ContinuePartitions(@Tag(1) List<Continuation> partitions) implements MetadataCommand {}

    /**
     * Raises the log start offset of a tiered partition. Its leader proposes this before it changes the manifest's start,
     * and before any record leaves the disks.
     *
     * @param directory as {@link io.barnabas.metadata.rules.image.TieredLogState#directory}
     * @param isRepaired whether the leader has taken from the bucket what its recovered log lacked
     */
    @Tag(43)
    record ReportTieredLog(
            @Tag(1) UUID topicId,
            @Tag(2) int partition,
            @Tag(3) int leaderEpoch,
            @Tag(4) String directory,
            @Tag(5) long startOffset,
            @Tag(6) boolean isRepaired)
            implements MetadataCommand {}

    /**
     * Begins a new history, with the precautions of {@link StateKind}. Needs {@link FeatureLevels.Feature#HISTORIES}.
     *
     * @param seed random, drawn by the proposer
     */
    @Tag(120)
    record BeginHistory(@Tag(1) long seed, @Tag(2) HistoryCause cause) implements MetadataCommand {}

    /** A command that needs {@link FeatureLevels.Feature#BALANCING}. */
    sealed interface Balancing extends MetadataCommand {}

    /**
     * Asks for other replication factors, which the balancer reaches as soon as there are nodes for them. Topics that do not
     * exist are left out.
     *
     * @param factors by topic id
     */
    @Tag(50)
    record SetReplicationFactors(@Tag(1) Map<UUID, Integer> factors) implements Balancing {

        public SetReplicationFactors {
            factors = Map.copyOf(factors);
        }
    }

    /** Begins moves; leaves out those whose partition has changed meanwhile, or whose new node can take no replicas. */
    @Tag(51)
    record StartMoves(@Tag(1) List<PlannedMove> moves) implements Balancing {}

    /**
     * One entry of {@link StartMoves}.
     *
     * @param generation {@link PartitionMembers#generation} of the members that the move is based on
     */
    record PlannedMove(@Tag(1) Move move, @Tag(2) long generation) {}

    /**
     * Notes the end of moves, and forgets old ones and the replication factors that are reached.
     *
     * @param finished the ids of partitions that do not move any more
     * @param abandoned the ids of partitions that go back to the replicas which they had before the balancer moved them
     * @param forgetBeforeMs moves that have ended before this time no longer keep their partitions in place
     * @param redirected the moves that continue in part; they count as cancelled when that part has finished
     */
    @Tag(52)
    record EndMoves(
            @Tag(1) long nowMs,
            @Tag(2) List<UUID> finished,
            @Tag(3) List<UUID> abandoned,
            @Tag(4) long forgetBeforeMs,
            @Tag(5) List<NewTarget> redirected)
            implements Balancing {}

    /**
     * Other target replicas for a move of the balancer; see {@link Redundancy}.
     *
     * @param generation {@link PartitionMembers#generation} of the members that the decision is based on
     */
    record NewTarget(
            @Tag(1) UUID partitionId,
            @Tag(2) long generation,
            @Tag(3) List<Integer> replicas) {}

    /** Asks the balancer to pursue all goals once, whatever its mode, or withdraws that request. */
    @Tag(53)
    record RequestBalance(@Tag(1) long nowMs, @Tag(2) boolean isWanted) implements Balancing {}

    /**
     * Ends the balancer's run.
     *
     * @param requests the requests for the run that the proposer has seen; after a further one the run goes on
     */
    @Tag(54)
    record EndBalanceRun(@Tag(1) int requests) implements Balancing {}

    /** A command that needs {@link FeatureLevels.Feature#LINKS}; they have a file of their own. */
    sealed interface Linking extends MetadataCommand permits LinkCommand {}

    /** A command that needs {@link FeatureLevels.Feature#TYPED_STATE}; they have a file of their own. */
    sealed interface Guarding extends MetadataCommand permits SafetyCommand {}

    /** A command that needs {@link FeatureLevels.Feature#UNDELETE}; they have a file of their own. */
    sealed interface Keeping extends MetadataCommand permits KeptTopicCommand {}

    /**
     * Creates, changes or deletes a space together with its owners' ACLs. Refused unless the space is as expected, or as wanted
     * already. Needs {@link FeatureLevels.Feature#SPACES}.
     */
    @Tag(190)
    record ReplaceSpace(
            @Tag(1) String prefix,
            @Tag(2) Optional<Space> expected,
            @Tag(3) Optional<Space> wanted) implements MetadataCommand {}

    /** Adds and removes access rules in one step; a rule that is there already, or not there, stays so. */
    @Tag(16)
    record ChangeAccessRules(
            @Tag(1) List<AccessRule> added, @Tag(2) List<AccessRule> removed) implements MetadataCommand {}

    /** Sets and removes the credentials of users. */
    @Tag(17)
    record ChangeUsers(@Tag(1) List<UserChange> changes) implements MetadataCommand {}

    /**
     * One entry of {@link ChangeUsers}.
     *
     * @param mechanism the SASL mechanism
     * @param proof the credential that is kept in place of a password; empty to remove it
     */
    record UserChange(
            @Tag(1) String user,
            @Tag(2) String mechanism,
            @Tag(3) Optional<String> proof) {}

    /** Adds a delegation token. Refused when the cluster, or the token's requester, has too many. */
    @Tag(40)
    record CreateDelegationToken(@Tag(1) DelegationToken token) implements MetadataCommand {}

    /**
     * Renews or expires a delegation token on behalf of a principal.
     *
     * @param nowMs the proposer's time
     * @param periodMs how long the token stays valid from now on; negative to remove it
     */
    @Tag(41)
    record SetDelegationTokenExpiry(
            @Tag(1) String id,
            @Tag(2) String principal,
            @Tag(3) long nowMs,
            @Tag(4) long periodMs) implements MetadataCommand {}

    /** Removes the delegation tokens that have expired by the proposer's time. */
    @Tag(42)
    record RemoveExpiredDelegationTokens(@Tag(1) long nowMs) implements MetadataCommand {}

    /** Adds to the audit trail, which the group store has. Needs {@link FeatureLevels.Feature#AUDIT_TRAIL}. */
    @Tag(200)
    record AppendAudit(@Tag(1) List<AuditEntry> entries) implements MetadataCommand {}

    /** Sets and removes quotas. */
    @Tag(18)
    record ChangeQuotas(@Tag(1) List<QuotaChange> changes) implements MetadataCommand {}

    /** One entry of {@link ChangeQuotas}; without a value the quota is removed. */
    record QuotaChange(QuotaEntity entity, String key, Optional<Double> value) {}
}
