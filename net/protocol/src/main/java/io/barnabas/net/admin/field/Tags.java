package io.barnabas.net.admin.field;

import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.StateBatch;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The table of the tagged fields that add values to ordinary Kafka requests and responses. {@code AdminApis} is the table of the
 * requests that Kafka does not have. A field holds UTF-8 text unless its comment says otherwise.
 *
 * <p>A released tag never changes its meaning. A list of numbers may grow at its end, and JSON may get new fields.
 */
public final class Tags {

    // A replica in a DescribeLogDirs response

    /** Why the replica stopped. */
    public static final Tag<DescribeLogDirsPartition> REPLICA_FAILURE = new Tag<>(10_000);

    /** The name of the kind of that failure, unless it is {@code OTHER}. */
    public static final Tag<DescribeLogDirsPartition> REPLICA_FAILURE_KIND = new Tag<>(10_009);

    /** Numbers: the first, next and last offset of a bulk copy, and its bytes so far. */
    public static final Tag<DescribeLogDirsPartition> REPLICA_COPY = new Tag<>(10_001);

    /** The leader epoch of the last batch (4 bytes), and the log end offset (8 bytes). */
    public static final Tag<DescribeLogDirsPartition> REPLICA_END = new Tag<>(10_002);

    /** Number: when all batches were last read and found undamaged. */
    public static final Tag<DescribeLogDirsPartition> REPLICA_VERIFIED = new Tag<>(10_003);

    /**
     * Numbers: log start, local start and remote end offset, remote bytes, segments, pending bytes, lag in ms, and 1 if
     * producers are refused.
     */
    public static final Tag<DescribeLogDirsPartition> REMOTE_NUMBERS = new Tag<>(10_004);

    /** The name of the cause of {@link #REMOTE_TROUBLE}. */
    public static final Tag<DescribeLogDirsPartition> REMOTE_CAUSE = new Tag<>(10_005);

    /** Why uploads or reads are delayed. */
    public static final Tag<DescribeLogDirsPartition> REMOTE_TROUBLE = new Tag<>(10_006);

    /** Why reads from the remote storage fail. */
    public static final Tag<DescribeLogDirsPartition> REMOTE_READ_FAILURE = new Tag<>(10_007);

    /**
     * Numbers, on a leader: its epoch, the voters that a commit needs, 1 if commits are stalled, and the nodes of the
     * voters that it reaches.
     */
    public static final Tag<DescribeLogDirsPartition> LEADERSHIP = new Tag<>(10_050);

    /** Numbers: those of these nodes that have every committed record. */
    public static final Tag<DescribeLogDirsPartition> LEADER_HOLDERS = new Tag<>(10_051);

    /** The last error of a leader whose writes keep failing. */
    public static final Tag<DescribeLogDirsPartition> LEADER_WRITE_FAILURE = new Tag<>(10_052);

    /** Numbers, on a leader: the nodes for which compaction keeps expired tombstones or markers. */
    public static final Tag<DescribeLogDirsPartition> LEADER_DELAYED_REMOVALS = new Tag<>(10_053);

    /** Numbers: waiting, refused and delivered records, overdue ms, 1 if delivery has failed, and the backlog. */
    public static final Tag<DescribeLogDirsPartition> SCHEDULE_NUMBERS = new Tag<>(10_090);

    /** What delivery waits for. */
    public static final Tag<DescribeLogDirsPartition> SCHEDULE_OBSTACLE = new Tag<>(10_091);

    /** Numbers, in a survey: the two halves of the partition id, the incarnation, and the first offset on disk. */
    public static final Tag<DescribeLogDirsPartition> REPLICA_IDENTITY = new Tag<>(10_099);

    /**
     * Numbers, for a failed replica in a survey: the epoch of the last undamaged batch, the offset after it, and the
     * number of lost offsets.
     */
    public static final Tag<DescribeLogDirsPartition> REPLICA_REMAINS = new Tag<>(10_100);

    // A directory in a DescribeLogDirs response

    /**
     * Numbers: the stage of the volume, the free bytes at which a full one accepts records again, 1 if it is slow, and 1
     * if it lacks inodes or quota. Earlier releases omit the last two.
     */
    public static final Tag<DescribeLogDirsResult> DISK = new Tag<>(10_050);

    // A DescribeLogDirs request and its response

    /** Number 1: the node reads the logs of its failed replicas before it answers. */
    public static final Tag<DescribeLogDirsRequestData> SURVEY = new Tag<>(10_100);

    /** The value of {@code storage.url}. */
    public static final Tag<DescribeLogDirsResponseData> STORAGE_URL = new Tag<>(10_000);

    /** Numbers: cached bytes, and then requests, failures and bytes for each method. */
    public static final Tag<DescribeLogDirsResponseData> STORAGE_NUMBERS = new Tag<>(10_001);

    /** Number: the time of the last metadata backup, or 0. */
    public static final Tag<DescribeLogDirsResponseData> BACKUP_TIME = new Tag<>(10_002);

    /** Why the last metadata backup failed. */
    public static final Tag<DescribeLogDirsResponseData> BACKUP_FAILURE = new Tag<>(10_003);

    /** The first unused directories that the bucket keeps, a line for each. */
    public static final Tag<DescribeLogDirsResponseData> KEPT_DIRECTORIES = new Tag<>(10_004);

    public static final Tag<DescribeLogDirsResponseData> UNSEEN_PARTITIONS = new Tag<>(10_005);
    public static final Tag<DescribeLogDirsResponseData> UNSEEN_CAUSE = new Tag<>(10_006);

    /** Numbers: the bytes of the partitions whose uploads are late, their gain, and its duration. */
    public static final Tag<DescribeLogDirsResponseData> UPLOAD_BACKLOG = new Tag<>(10_007);

    /** Numbers: the fields of a {@code CompactionBacklog}. */
    public static final Tag<DescribeLogDirsResponseData> COMPACTION_BACKLOG = new Tag<>(10_008);

    /**
     * A line {@code TOPIC PARTITION REASON} for each stopped replica that is in no log directory. A release that omits
     * this field omits {@link #LEADERSHIP} too.
     */
    public static final Tag<DescribeLogDirsResponseData> UNPLACED_REPLICAS = new Tag<>(10_050);

    /** JSON: the dead letters that cannot be written. */
    public static final Tag<DescribeLogDirsResponseData> DEAD_LETTERS = new Tag<>(10_052);

    /** JSON: the partitions of ordered queues whose leader reads no further. */
    public static final Tag<DescribeLogDirsResponseData> BLOCKED_QUEUES = new Tag<>(10_054);

    /** The record batches that were read from a set-aside log. */
    public static final Tag<ApiMessage> SET_ASIDE_BATCHES = new Tag<>(10_111);

    /** The record batch that a redrive writes. */
    public static final Tag<ApiMessage> REDRIVEN_RECORDS = new Tag<>(10_331);

    /** JSON: the letters and the sizes of further batches of a redrive. A node of release 0.4.0 leaves those unwritten. */
    public static final Tag<ApiMessage> MORE_REDRIVEN_LETTERS = new Tag<>(10_332);

    /** Their record batches, one after the other. */
    public static final Tag<ApiMessage> MORE_REDRIVEN_RECORDS = new Tag<>(10_333);

    /** Why a request about set-aside logs was refused. */
    public static final Tag<ApiMessage> SET_ASIDE_REFUSAL = new Tag<>(10_112);

    /** Numbers: the count and the bytes of the set-aside logs. */
    public static final Tag<DescribeLogDirsResponseData> SET_ASIDE_NUMBERS = new Tag<>(10_113);

    /** The names of their first partitions, as a phrase. */
    public static final Tag<DescribeLogDirsResponseData> SET_ASIDE_PARTITIONS = new Tag<>(10_114);

    public static final Tag<DescribeLogDirsResponseData> PAUSED_COPIES = new Tag<>(10_115);

    /** Numbers: the ordinal, the used bytes and the limit of each kind of state that clients accumulate. */
    public static final Tag<DescribeLogDirsResponseData> STATE_USAGES = new Tag<>(10_140);

    /** JSON: the transactions that have been idle longest. */
    public static final Tag<DescribeLogDirsResponseData> IDLE_TRANSACTIONS = new Tag<>(10_150);
    /** Numbers: for each node with replicas outside the ISR, its id, the bytes that they lack, their gain, and its duration. */
    public static final Tag<DescribeLogDirsResponseData> REPLICA_BACKLOGS = new Tag<>(10_175);

    // An ApiVersions response

    /** The version of the node. */
    public static final Tag<ApiVersionsResponseData> RELEASE = new Tag<>(10_000);

    /** Number, for a node that joins: the id of the node that answers. */
    public static final Tag<ApiVersionsResponseData> CONTACT_NODE = new Tag<>(10_001);

    /** Its {@code partition.raft.listener}. */
    public static final Tag<ApiVersionsResponseData> CONTACT_ADDRESS = new Tag<>(10_002);

    /** The id of its cluster. */
    public static final Tag<ApiVersionsResponseData> CONTACT_CLUSTER = new Tag<>(10_003);

    /** Numbers: the system clock, a time that is not ahead of the cluster's, and the time by which data expires. */
    public static final Tag<ApiVersionsResponseData> CLOCK = new Tag<>(10_090);

    // Mirrored offsets and users

    /** From another node: the id of the link that mirrors these offsets. */
    public static final Tag<OffsetCommitRequestData> COMMIT_LINK_ID = new Tag<>(10_000);

    /** Present if they are the start offsets of a share group. */
    public static final Tag<OffsetCommitRequestData> COMMIT_IS_SHARE = new Tag<>(10_001);

    /** The id of the standby cluster that asks. */
    public static final Tag<DescribeUserScramCredentialsRequestData> USERS_STANDBY_ID = new Tag<>(10_000);

    /** JSON: the items that links of the answering cluster have imported from that standby. */
    public static final Tag<DescribeUserScramCredentialsResponseData> USERS_BROUGHT_ITEMS = new Tag<>(10_000);

    /** The stored credential, for users who may alter the cluster. */
    public static final Tag<CredentialInfo> USERS_CREDENTIAL = new Tag<>(10_000);

    // Other messages

    /** The stored key and then the server key, with which a restore sets a password that it does not know. */
    public static final Tag<ScramCredentialUpsertion> SCRAM_KEYS = new Tag<>(10_000);

    /** Numbers: the nodes that need not answer for the feature level to be raised. */
    public static final Tag<UpdateFeaturesRequestData> LOST_NODES = new Tag<>(10_000);

    /** The node whose replica an unclean election chooses (4 bytes). */
    public static final Tag<ElectLeadersRequestData> CHOSEN_NODE = new Tag<>(10_000);

    /** The member of a share group that holds the records. */
    public static final Tag<StateBatch> SHARE_MEMBER = new Tag<>(10_000);

    /** Two numbers, if unfinished records were deleted: how many, and the first unfinished offset that the log still has. */
    public static final Tag<DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition>
            DELETED_UNFINISHED = new Tag<>(10_000);

    /** JSON: the waiting keys of an ordered queue. */
    public static final Tag<ReadShareGroupStateResponseData.PartitionResult> WAITING_KEYS = new Tag<>(10_000);

    /** Present if the batches only change the stored state. */
    public static final Tag<WriteShareGroupStateRequestData.PartitionData> SHARE_CHANGES = new Tag<>(10_000);

    private Tags() {}
}
