package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.HistoryRules.Beginning;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.List;

/**
 * Every kind of state in the metadata and the schema registry, and what happens to it when its latest changes are lost. {@link
 * MetadataCommand.BeginHistory} takes the precautions in this order, so a released one must never change. {@code
 * docs/reference/histories.md} is generated from this table, and its test fails for state that no entry covers.
 */
public enum StateKind {
    CLUSTER(
            "Cluster id and feature level",
            "clusterId featureLevel",
            "The id stays. The level is raised to at least 9.",
            "The cluster keeps its own."),

    NODES(
            "Nodes, coordinators and their epochs",
            "index nodes coordinators diskMarks",
            "All nodes register again. Their epochs are indexes of the metadata log, which skips 10 billion "
                    + "entries.",
            "The cluster keeps its own.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return HistoryRules.fenceNodes(image, beginning);
        }
    },

    NODE_IDS("Automatic node ids", "highestRetiredNodeId", "100 ids are skipped.", "The cluster keeps its own.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return HistoryRules.skipNodeIds(image, beginning);
        }
    },

    TOPICS(
            "Topics and leader epochs",
            "topics topicNames metricNames",
            "New topics are missing, and deleted ones are back. Leader epochs skip a random number, from 10,000 to "
                    + "about a million. A topic that is not tiered gets a new directory in the remote storage.",
            "New topics are missing, and deleted ones are back. Topics have other ids, and their own leader "
                    + "epochs.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return HistoryRules.moveStorageDirectories(HistoryRules.skipLeaderEpochs(image, beginning), beginning);
        }
    },

    DELETED_TOPICS(
            "List of deleted topics",
            "deletedTopics",
            "The files of a topic that is neither known nor listed are set aside.",
            "The cluster keeps its own."),

    KEPT_TOPICS(
            "Deleted topics that can be undeleted",
            "keptTopics",
            "They can no longer be undeleted. Their files are set aside.",
            "They are not copied.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return beginning.cause() instanceof HistoryCause.QuorumRecovery
                    ? KeptTopicRules.afterRecovery(image)
                    : image;
        }
    },
    SETTINGS(
            "Settings, quotas and spaces",
            "configs defaults quotas spaces",
            "Earlier values are back. Nothing is deleted automatically until you confirm them.",
            "The last copied values apply.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return beginning.cause() instanceof HistoryCause.QuorumRecovery
                    ? DeletionHold.untilConfirmed(image)
                    : image;
        }
    },

    SAFETY(
            "Differing replicas, unsettled redrives, unwritten dead letters, and the claim to the bucket",
            "safety",
            "Earlier entries are back. The nodes find differences and unwritten letters again. A redrive may repeat a batch.",
            "A standby keeps the records of unwritten dead letters. The rest is not copied."),
    ACCESS(
            "Users and ACLs",
            "users rules",
            "**Deleted users, old passwords and revoked rights may be back.**",
            "The same."),

    TOKENS(
            "Delegation tokens",
            "tokens",
            "New tokens are invalid. **Revoked ones may be valid until they expire.**",
            "They are not copied."),

    BALANCE(
            "Moves and replication factors",
            "balance",
            "The balancer restores the replication factors that the surviving metadata has.",
            "The cluster keeps its own."),

    LINKS(
            "Links",
            "links",
            "A link may be back in an earlier state. **If its reverse is lost, its topics accept writes again.**",
            "They are not copied."),

    PRODUCER_IDS(
            "Producer ids",
            "nextProducerId firstProducerId",
            "They continue at a random number of up to 16 digits. Nodes discard the ids that they have reserved.",
            "The same.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return HistoryRules.moveProducerIds(image, beginning);
        }
    },

    TRANSACTIONAL_IDS(
            "Transactional ids and their epochs",
            "State Forgotten",
            "A producer gets a new producer id instead of its next epoch, so it works after one restart.",
            "They are not copied. A producer works after one restart."),

    TRANSACTIONS(
            "Open transactions",
            "PartitionsAdded GroupAdded OffsetPending OffsetsDecided",
            "They may be committed in only some partitions, or stay open until you abort them.",
            "Only committed records are copied, possibly of only some partitions."),

    MEMBERS(
            "Members of groups and their assignments",
            "ClassicGroupState ConsumerGroupState ConsumerMemberState TargetAssignment CurrentAssignment "
                    + "ResolvedRegex ConsumerMemberRemoved RegexRemoved MembershipRemoved GroupRemoved ShareGroupState"
                    + " ShareMemberState ShareMemberRemoved ShareHolder ShareHolderRemoved StreamsGroupState "
                    + "StreamsTopology StreamsMemberState StreamsMemberRemoved",
            "Members with an unknown id or epoch join again. Members that had left time out.",
            "They are not copied. Members join again."),

    POSITIONS(
            "Offsets of groups",
            "CommittedOffset OffsetRemoved ShareProgress ShareChanges",
            "Groups [go back](../operate/recover/majority-lost.md#group-offsets) to offsets that are no newer than the surviving records. **If that would undo more than an"
                    + " hour of commits, the command names the groups to rewind.**",
            "Groups resume at offsets that are no newer than the copied records, and read some records again."),

    SCHEMA_IDS(
            "Schema ids",
            "registryId NOOP",
            "The next new schema of each context skips a random number of ids, from 1,000 to about a million. A"
                    + " context without ids begins between 2 and 102 million.",
            "The same.") {
        @Override
        MetadataImage protect(MetadataImage image, Beginning beginning) {
            return HistoryRules.markRegistry(image, beginning);
        }
    },

    SCHEMAS(
            "Schemas and the registry's settings",
            "SCHEMA CONFIG MODE CONTEXT ASSOC DELETE_SUBJECT CLEAR_SUBJECT",
            "New schemas are missing, and their version numbers are used again. Deleted schemas and earlier "
                    + "settings are back.",
            "The same.");

    private final String title;
    private final String covered;
    private final String afterRecovery;
    private final String afterCopy;

    StateKind(String title, String covered, String afterRecovery, String afterCopy) {
        this.title = title;
        this.covered = covered;
        this.afterRecovery = afterRecovery;
        this.afterCopy = afterCopy;
    }

    /** Returns the image with the precaution for this kind, if it needs one in the image. */
    MetadataImage protect(MetadataImage image, Beginning beginning) {
        return image;
    }

    public String title() {
        return title;
    }

    /** The names of components of the image, of group and transaction records, and of the registry's key types. */
    public List<String> covered() {
        return List.of(covered.split(" ", -1));
    }

    /** The effect of a recovery of the quorum. */
    public String afterRecovery() {
        return afterRecovery;
    }

    /** The effect of a failover or a restore, which continue in another cluster. */
    public String afterCopy() {
        return afterCopy;
    }
}
