package io.barnabas.net.admin;

import static io.barnabas.net.admin.AdminApi.Permission.ALTER_CLUSTER;
import static io.barnabas.net.admin.AdminApi.Permission.DESCRIBE_CLUSTER;
import static io.barnabas.net.admin.AdminApi.Permission.OTHER_NODE;
import static io.barnabas.net.admin.AdminApi.Permission.PER_TOPIC;
import static io.barnabas.net.admin.AdminApi.Routing.ANY_NODE;
import static io.barnabas.net.admin.AdminApi.Routing.CHOSEN_NODE;
import static io.barnabas.net.admin.AdminApi.Routing.QUORUM_LEADER;
import static org.apache.kafka.common.protocol.ApiKeys.ALTER_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_LOG_DIRS;
import static org.apache.kafka.common.protocol.ApiKeys.DESCRIBE_PRODUCERS;
import static org.apache.kafka.common.protocol.ApiKeys.LIST_PARTITION_REASSIGNMENTS;
import static org.apache.kafka.common.protocol.ApiKeys.METADATA;

import io.barnabas.log.rules.DigestPage;
import io.barnabas.net.admin.AdminApi.Permission;
import io.barnabas.net.admin.AdminApi.Routing;
import io.barnabas.net.admin.field.Tag;
import io.barnabas.net.admin.health.rules.ClusterCertificates;
import io.barnabas.net.admin.health.rules.ClusterSafeguards;
import io.barnabas.net.admin.health.rules.NodeCertificates;
import io.barnabas.net.admin.health.rules.NodeSafeguards;
import io.barnabas.net.admin.health.rules.Verdict;
import io.barnabas.net.admin.message.AuditMessages;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.admin.message.DeletedTopicMessages;
import io.barnabas.net.admin.message.Event;
import io.barnabas.net.admin.message.LossMessages;
import io.barnabas.net.admin.message.MetadataBacklogs;
import io.barnabas.net.admin.message.NodeSetup;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.admin.message.OwnershipMessages;
import io.barnabas.net.admin.message.ProductionReport;
import io.barnabas.net.admin.message.ScheduleMessages;
import io.barnabas.net.admin.message.Session;
import io.barnabas.net.admin.message.SetAsideMessages.Batches;
import io.barnabas.net.admin.message.SetAsideMessages.Contents;
import io.barnabas.net.admin.message.SetAsideMessages.Listing;
import io.barnabas.net.admin.message.SetAsideMessages.Query;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.message.StoreToken;
import io.barnabas.net.admin.message.TableMessages;
import io.barnabas.net.admin.message.VerifyMessages;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.NodeLoad;
import io.barnabas.net.admin.message.find.FindQuestion;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.link.DrainOrder;
import io.barnabas.net.admin.message.link.DrainProgress;
import io.barnabas.net.admin.message.link.FailoverOrder;
import io.barnabas.net.admin.message.link.FailoverReport;
import io.barnabas.net.admin.message.link.LedMirror;
import io.barnabas.net.admin.message.link.LinkChange;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkSpec;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.admin.message.link.NodeLinkReport;
import io.barnabas.net.admin.message.link.ReverseMessages;
import io.barnabas.net.admin.message.link.SourceProbe;
import io.barnabas.net.admin.message.link.SourceState;
import io.barnabas.net.admin.message.share.RedriveBatch;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.tasks.TaskProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The table of the admin requests: those that Kafka does not have. A row gives the carrier with its tag, the permission, the
 * routing and the types. Every request may be repeated.
 *
 * <p>To add a request, add a row with a {@link JsonEnvelope} and an unused tag, and register its handler. The components of its
 * records are the names on the wire; {@code GoldenAdminTest} keeps them from changing.
 */
public final class AdminApis {

    private static final List<AdminApi<?, ?>> ALL = new ArrayList<>();

    private static final Carrier BALANCE_QUERIES = carrier(LIST_PARTITION_REASSIGNMENTS, 0, 10_000, "the balancer");
    private static final Carrier BALANCE_ORDERS = carrier(ALTER_PARTITION_REASSIGNMENTS, 0, 10_000, "the balancer");
    private static final Carrier LINK_QUERIES = carrier(LIST_PARTITION_REASSIGNMENTS, 0, 10_001, "links");
    private static final Carrier LINK_ORDERS = carrier(ALTER_PARTITION_REASSIGNMENTS, 0, 10_001, "links");
    private static final Carrier SET_ASIDE = carrier(DESCRIBE_LOG_DIRS, 4, 10_110, "set-aside logs");

    // Health and set-aside logs

    public static final AdminApi<Nothing, Verdict> HEALTH = row(
            "health",
            carrier(ApiKeys.DESCRIBE_CLUSTER, 0, 10_000, "health verdicts"),
            PER_TOPIC,
            ANY_NODE,
            new ReportEnvelopes.Health());

    public static final AdminApi<Nothing, TaskProblem.All> TASK_PROBLEMS = row(
            "task problems",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_160, "reports on tasks"),
            DESCRIBE_CLUSTER,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, TaskProblem.All.class));

    public static final AdminApi<Nothing, MetadataBacklogs> METADATA_BACKLOGS = row(
            "metadata backlogs",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_162, "reports on nodes that fetch metadata"),
            DESCRIBE_CLUSTER,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, MetadataBacklogs.class));

    public static final AdminApi<Nothing, NodeCertificates> NODE_CERTIFICATES = row(
            "node certificates",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_165, "reports on certificates"),
            DESCRIBE_CLUSTER,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, NodeCertificates.class));

    public static final AdminApi<Nothing, ClusterCertificates> CLUSTER_CERTIFICATES = row(
            "cluster certificates",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_166, "reports on certificates"),
            DESCRIBE_CLUSTER,
            ANY_NODE,
            new JsonEnvelope<>(Nothing.class, ClusterCertificates.class));

    public static final AdminApi<Nothing, NodeSafeguards> NODE_SAFEGUARDS = row(
            "node safeguards",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_450, "securing a running cluster"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, NodeSafeguards.class));

    public static final AdminApi<Nothing, ClusterSafeguards> CLUSTER_SAFEGUARDS = row(
            "cluster safeguards",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_451, "securing a running cluster"),
            OTHER_NODE,
            ANY_NODE,
            new JsonEnvelope<>(Nothing.class, ClusterSafeguards.class));

    /** The bytes of a node's heap from which it takes the limits on stored entries. */
    public static final AdminApi<Nothing, Long> HEAP_FOR_ENTRIES = row(
            "heap for entries",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_161, "reports on heaps"),
            DESCRIBE_CLUSTER,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, Long.class));

    public static final AdminApi<Query, Listing> SET_ASIDE_LIST =
            setAside(DESCRIBE_CLUSTER, new SetAsideEnvelope<>("list", Listing.class));

    /** Also needs the permission to read the log's topic, like {@link #SET_ASIDE_READ}. */
    public static final AdminApi<Query, Contents> SET_ASIDE_DESCRIBE =
            setAside(DESCRIBE_CLUSTER, new SetAsideEnvelope<>("describe", Contents.class));

    public static final AdminApi<Query, Batches> SET_ASIDE_READ =
            setAside(DESCRIBE_CLUSTER, new SetAsideEnvelope.Read());

    /** Returns the number of ids in the request. */
    public static final AdminApi<Query, Integer> SET_ASIDE_DELETE =
            setAside(ALTER_CLUSTER, new SetAsideEnvelope<>("delete", Integer.class));

    // The production check, events and sessions

    public static final AdminApi<Nothing, ProductionReport> PRODUCTION_CHECK = row(
            "production check",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_170, "the production check"),
            DESCRIBE_CLUSTER,
            ANY_NODE,
            new JsonEnvelope<>(Nothing.class, ProductionReport.class));

    public static final AdminApi<Nothing, NodeSetup> NODE_SETUP = row(
            "node setup",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_171, "the production check"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, NodeSetup.class));

    public static final AdminApi<Event.Query, Event.History> EVENTS = row(
            "events",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_172, "events"),
            DESCRIBE_CLUSTER,
            ANY_NODE,
            new JsonEnvelope<>(Event.Query.class, Event.History.class));

    /** Returns the number of entries in the request, like {@link #GOSSIP_CONSOLE_SESSIONS}. */
    public static final AdminApi<Event.Batch, Integer> GOSSIP_EVENTS = row(
            "gossip events",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_173, "events"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(Event.Batch.class, Integer.class));

    public static final AdminApi<Session.Batch, Integer> GOSSIP_CONSOLE_SESSIONS = row(
            "gossip console sessions",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_174, "sessions"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(Session.Batch.class, Integer.class));

    // The comparison of replicas

    /** Also needs the permission to read the topic. */
    public static final AdminApi<VerifyMessages.Verify, VerifyMessages.Status> VERIFY_PARTITION = row(
            "verify partition",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_270, "the comparison of replicas"),
            DESCRIBE_CLUSTER,
            ANY_NODE,
            new JsonEnvelope<>(VerifyMessages.Verify.class, VerifyMessages.Status.class));

    public static final AdminApi<VerifyMessages.Read, DigestPage> REPLICA_DIGESTS = row(
            "replica digests",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_271, "the comparison of replicas"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(VerifyMessages.Read.class, DigestPage.class));

    /** For the partition's leader. Returns the incarnation of the new replica. */
    public static final AdminApi<VerifyMessages.Replace, Long> REPLACE_REPLICA = row(
            "replace replica",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_272, "the comparison of replicas"),
            ALTER_CLUSTER,
            CHOSEN_NODE,
            new JsonEnvelope<>(VerifyMessages.Replace.class, Long.class) {
                @Override
                public String arguments(VerifyMessages.Replace request) {
                    return request.topic() + ":" + request.partition() + " on node " + request.node() + " from node "
                            + request.source();
                }
            });

    // The ownership of the remote storage

    public static final AdminApi<Nothing, OwnershipMessages.Status> STORAGE_STATUS = row(
            "storage status",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_300, "owners of the remote storage"),
            DESCRIBE_CLUSTER,
            QUORUM_LEADER,
            new JsonEnvelope<>(Nothing.class, OwnershipMessages.Status.class));

    public static final AdminApi<OwnershipMessages.Order, OwnershipMessages.Effects> STORAGE_ORDER = row(
            "storage order",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_301, "owners of the remote storage"),
            ALTER_CLUSTER,
            QUORUM_LEADER,
            new JsonEnvelope<>(OwnershipMessages.Order.class, OwnershipMessages.Effects.class) {
                @Override
                public String arguments(OwnershipMessages.Order order) {
                    return order.action() + " " + order.storageId();
                }

                @Override
                public boolean isDryRun(OwnershipMessages.Order order) {
                    return order.dryRun();
                }
            });

    /** Asks another node whether it finds an object at a URL that is to become {@code storage.url}. */
    public static final AdminApi<StoreToken, Boolean> FIND_STORE_TOKEN = row(
            "find store token",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_302, "the check of a shared store"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(StoreToken.class, Boolean.class));

    // The losses of trims, deletions and resets

    public static final AdminApi<LossMessages.Query, LossMessages.Preview> LOSS_PREVIEW = row(
            "loss preview",
            carrier(DESCRIBE_PRODUCERS, 0, 10_400, "previews of losses"),
            PER_TOPIC,
            ANY_NODE,
            new JsonEnvelope<>(LossMessages.Query.class, LossMessages.Preview.class));

    public static final AdminApi<LossMessages.SpaceQuery, LossMessages.Space> FREED_SPACE = row(
            "freed space",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_401, "previews of losses"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(LossMessages.SpaceQuery.class, LossMessages.Space.class));

    // Deleted topics

    public static final AdminApi<Nothing, DeletedTopicMessages.All> DELETED_TOPICS = row(
            "deleted topics",
            carrier(DESCRIBE_PRODUCERS, 0, 10_410, "undeleting topics"),
            PER_TOPIC,
            ANY_NODE,
            new JsonEnvelope<>(Nothing.class, DeletedTopicMessages.All.class));

    /** Takes one id. Returns the number of partitions that have no leader yet. */
    public static final AdminApi<DeletedTopicMessages.Order, Integer> TOPIC_UNDELETE =
            deletedTopicOrder("undelete", 10_411, Integer.class);

    public static final AdminApi<DeletedTopicMessages.Order, DeletedTopicMessages.Erased> TOPIC_ERASE =
            deletedTopicOrder("erase", 10_412, DeletedTopicMessages.Erased.class);

    public static final AdminApi<DeletedTopicMessages.Question, DeletedTopicMessages.Replicas> KEPT_REPLICAS = row(
            "kept replicas",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_413, "undeleting topics"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(DeletedTopicMessages.Question.class, DeletedTopicMessages.Replicas.class));

    // The audit trail

    /** Needs the permission to describe the cluster's settings. */
    public static final AdminApi<AuditMessages.Query, AuditMessages.Trail> AUDIT_TRAIL = row(
            "audit trail",
            carrier(DESCRIBE_PRODUCERS, 0, 10_440, "an audit trail"),
            PER_TOPIC,
            ANY_NODE,
            new JsonEnvelope<>(AuditMessages.Query.class, AuditMessages.Trail.class));

    // Spaces and clients

    public static final AdminApi<SpaceMessages.Query, SpaceMessages.All> SPACE_LIST = row(
            "space list",
            carrier(DESCRIBE_PRODUCERS, 0, 10_420, "spaces"),
            PER_TOPIC,
            ANY_NODE,
            new JsonEnvelope<>(SpaceMessages.Query.class, SpaceMessages.All.class));

    public static final AdminApi<SpaceMessages.Replace, SpaceMessages.Replace> SPACE_REPLACE = row(
            "space replace",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_421, "spaces"),
            ALTER_CLUSTER,
            ANY_NODE,
            new JsonEnvelope<>(SpaceMessages.Replace.class, SpaceMessages.Replace.class) {
                @Override
                public String arguments(SpaceMessages.Replace order) {
                    return order.text();
                }

                @Override
                public boolean isDryRun(SpaceMessages.Replace order) {
                    return order.dryRun();
                }
            });

    public static final AdminApi<Nothing, SpaceMessages.Sizes> SPACE_SIZES = row(
            "space sizes",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_422, "spaces"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, SpaceMessages.Sizes.class));

    public static final AdminApi<SpaceMessages.IdQuestion, SpaceMessages.IdCount> SPACE_IDS = row(
            "space ids",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_423, "spaces"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(SpaceMessages.IdQuestion.class, SpaceMessages.IdCount.class));

    public static final AdminApi<ClientMessages.Query, ClientMessages.All> CLIENT_LIST = row(
            "client list",
            carrier(DESCRIBE_PRODUCERS, 0, 10_430, "lists of clients"),
            PER_TOPIC,
            ANY_NODE,
            new JsonEnvelope<>(ClientMessages.Query.class, ClientMessages.All.class));

    public static final AdminApi<ClientMessages.Query, ClientMessages.All> NODE_CLIENTS = row(
            "node clients",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_431, "lists of clients"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(ClientMessages.Query.class, ClientMessages.All.class));

    // Tables

    public static final AdminApi<Nothing, TableMessages.All> TABLE_LIST =
            table("list", 10_350, Nothing.class, TableMessages.All.class);
    public static final AdminApi<String, TableMessages.Description> TABLE_DESCRIBE =
            table("describe", 10_351, String.class, TableMessages.Description.class);
    public static final AdminApi<TableMessages.Verify, TableMessages.VerifyStatus> TABLE_VERIFY =
            table("verify", 10_352, TableMessages.Verify.class, TableMessages.VerifyStatus.class);
    /** Returns the number of the new build. */
    public static final AdminApi<TableMessages.Order, Integer> TABLE_REBUILD =
            tableOrder("rebuild", 10_353, Integer.class);
    /** Returns whether the build is gone. Otherwise the request has to be repeated. */
    public static final AdminApi<TableMessages.Order, Boolean> TABLE_DELETE =
            tableOrder("delete", 10_354, Boolean.class);

    public static final AdminApi<TableMessages.Erase, TableMessages.EraseStatus> TABLE_ERASE = row(
            "table erase",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_356, "the erasure of keys in tables"),
            ALTER_CLUSTER,
            ANY_NODE,
            new TableEraseEnvelope());

    /** Takes the id of an erasure that is stored. */
    public static final AdminApi<UUID, TableMessages.ErasureProgress> TABLE_ERASURE = row(
            "table erasure",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_357, "the erasure of keys in tables"),
            DESCRIBE_CLUSTER,
            ANY_NODE,
            new JsonEnvelope<>(UUID.class, TableMessages.ErasureProgress.class));

    public static final AdminApi<Nothing, TableMessages.Conditions> TABLE_CONDITIONS = row(
            "table conditions",
            carrier(DESCRIBE_LOG_DIRS, 4, 10_355, "tables"),
            OTHER_NODE,
            CHOSEN_NODE,
            new JsonEnvelope<>(Nothing.class, TableMessages.Conditions.class));

    // Balancing

    public static final AdminApi<BalanceRequest, BalanceReport> BALANCE_QUERY =
            row("balance query", BALANCE_QUERIES, DESCRIBE_CLUSTER, QUORUM_LEADER, new BalanceEnvelope(false));

    public static final AdminApi<BalanceRequest, BalanceReport> BALANCE_ORDER =
            row("balance order", BALANCE_ORDERS, ALTER_CLUSTER, QUORUM_LEADER, new BalanceEnvelope(true));

    public static final AdminApi<Nothing, NodeLoad> NODE_LOAD = row(
            "node load",
            carrier(DESCRIBE_LOG_DIRS, 2, 10_070, "the balancer"),
            DESCRIBE_CLUSTER,
            CHOSEN_NODE,
            new ReportEnvelopes.Load());

    // Queues

    /** For the coordinator of the group that tracks the redrive. */
    public static final AdminApi<RedriveBatch, RedriveBatch.Outcome> REDRIVE = row(
            "redrive",
            carrier(DESCRIBE_PRODUCERS, 0, 10_330, "redrives"),
            PER_TOPIC,
            CHOSEN_NODE,
            new RedriveEnvelope());

    // Key search and delayed delivery

    public static final AdminApi<FindQuestion, Findings> FIND =
            row("find", carrier(DESCRIBE_PRODUCERS, 0, 10_002, "key search"), PER_TOPIC, ANY_NODE, new FindEnvelope());

    /** For the leader of the schedule topic. */
    public static final AdminApi<ScheduleMessages.Request, ScheduleMessages.Page> WAITING_RECORDS = row(
            "waiting records",
            carrier(DESCRIBE_PRODUCERS, 0, 10_003, "delayed delivery"),
            PER_TOPIC,
            CHOSEN_NODE,
            new ScheduleEnvelope());

    // Links

    /** Lists the links without their mirror topics. */
    public static final AdminApi<LinkRequest<Nothing>, LinkView.All> LINK_LIST =
            link("list", DESCRIBE_CLUSTER, ANY_NODE, Nothing.class, LinkView.All.class);

    public static final AdminApi<LinkRequest<Nothing>, LinkView> LINK_DESCRIBE =
            link("describe", DESCRIBE_CLUSTER, ANY_NODE, Nothing.class, LinkView.class);

    public static final AdminApi<LinkRequest<LinkStatus.Query>, LinkStatus.All> LINK_STATUS =
            link("status", DESCRIBE_CLUSTER, ANY_NODE, LinkStatus.Query.class, LinkStatus.All.class);

    public static final AdminApi<LinkRequest<LinkSpec>, LinkChange> LINK_CREATE =
            link("create", ALTER_CLUSTER, QUORUM_LEADER, LinkSpec.class, LinkChange.class);

    public static final AdminApi<LinkRequest<LinkSpec>, LinkChange> LINK_UPDATE =
            link("update", ALTER_CLUSTER, QUORUM_LEADER, LinkSpec.class, LinkChange.class);

    public static final AdminApi<LinkRequest<Nothing>, LinkView> LINK_PAUSE =
            link("pause", ALTER_CLUSTER, QUORUM_LEADER, Nothing.class, LinkView.class);

    public static final AdminApi<LinkRequest<Nothing>, LinkView> LINK_RESUME =
            link("resume", ALTER_CLUSTER, QUORUM_LEADER, Nothing.class, LinkView.class);

    public static final AdminApi<LinkRequest<Nothing>, LinkView> LINK_CLEAR_GAPS =
            link("clear_gaps", ALTER_CLUSTER, QUORUM_LEADER, Nothing.class, LinkView.class);

    /** The body is the link's id. Returns the remaining links. */
    public static final AdminApi<LinkRequest<UUID>, LinkView.All> LINK_DELETE =
            link("delete", ALTER_CLUSTER, QUORUM_LEADER, UUID.class, LinkView.All.class);

    /** Asks another node whether it reaches the source. */
    public static final AdminApi<LinkRequest<LinkSpec>, SourceProbe> LINK_PROBE =
            link("probe", ALTER_CLUSTER, CHOSEN_NODE, LinkSpec.class, SourceProbe.class);

    public static final AdminApi<LinkRequest<FailoverOrder>, FailoverReport> LINK_FAIL_OVER =
            link("fail_over", ALTER_CLUSTER, QUORUM_LEADER, FailoverOrder.class, FailoverReport.class);

    public static final AdminApi<LinkRequest<DrainOrder>, DrainProgress> LINK_DRAIN =
            link("drain", ALTER_CLUSTER, QUORUM_LEADER, DrainOrder.class, DrainProgress.class);

    /** The body is the id of a {@link DrainOrder}. */
    public static final AdminApi<LinkRequest<UUID>, DrainProgress.Lookup> LINK_DRAIN_PROGRESS =
            link("drain_progress", DESCRIBE_CLUSTER, QUORUM_LEADER, UUID.class, DrainProgress.Lookup.class);

    /** The node that fails over asks the others where their partitions end. */
    public static final AdminApi<LinkRequest<LedMirror.Question>, LedMirror.Answer> LINK_MIRROR_LEADERS =
            link("mirror_leaders", DESCRIBE_CLUSTER, CHOSEN_NODE, LedMirror.Question.class, LedMirror.Answer.class);

    /** For the old cluster. */
    public static final AdminApi<LinkRequest<ReverseMessages.Order>, ReverseMessages.Plan> LINK_REVERSE =
            link("reverse", ALTER_CLUSTER, QUORUM_LEADER, ReverseMessages.Order.class, ReverseMessages.Plan.class);

    /** For the old cluster. */
    public static final AdminApi<LinkRequest<Nothing>, ReverseMessages.Progress> LINK_REVERSE_PROGRESS =
            link("reverse_progress", DESCRIBE_CLUSTER, QUORUM_LEADER, Nothing.class, ReverseMessages.Progress.class);

    /** The node that reverses a link asks a partition's leader. */
    public static final AdminApi<LinkRequest<ReverseMessages.PointQuestion>, ReverseMessages.Point>
            LINK_TRUNCATION_POINT = link(
                    "truncation_point",
                    ALTER_CLUSTER,
                    CHOSEN_NODE,
                    ReverseMessages.PointQuestion.class,
                    ReverseMessages.Point.class);

    /** For the new primary, after a reverse. The body is the link's id. */
    public static final AdminApi<LinkRequest<UUID>, LinkView.All> LINK_FORGET_FORK_OFFSETS =
            link("forget_fork_offsets", ALTER_CLUSTER, QUORUM_LEADER, UUID.class, LinkView.All.class);

    /** Begins a new history, as a failover does, before a whole cluster is restored. */
    public static final AdminApi<LinkRequest<Nothing>, LinkView.All> LINK_BEGIN_RESTORE =
            link("begin_restore", ALTER_CLUSTER, QUORUM_LEADER, Nothing.class, LinkView.All.class);

    /** Asks a node about its part of the link with an id. */
    public static final AdminApi<UUID, Optional<NodeLinkReport>> NODE_LINK_REPORT = row(
            "node link report",
            carrier(DESCRIBE_LOG_DIRS, 2, 10_080, "links"),
            DESCRIBE_CLUSTER,
            CHOSEN_NODE,
            new ReportEnvelopes.Link());

    /** Asks a link's source which of some topics were never recovered. */
    public static final AdminApi<List<String>, Set<String>> INTACT_TOPICS = row(
            "intact topics",
            carrier(METADATA, 12, 10_000, "the question for intact topics"),
            PER_TOPIC,
            ANY_NODE,
            new ReportEnvelopes.IntactTopics());

    /** Asks a link's source for its state. Apache Kafka and earlier releases answer without it. */
    public static final AdminApi<SourceState.Question, Optional<SourceState>> SOURCE_STATE = row(
            "source state", carrier(METADATA, 12, 10_340, "links"), PER_TOPIC, ANY_NODE, new ReportEnvelopes.Source());

    /** Asks a link's source whether its settings await confirmation after a recovery of the quorum. */
    public static final AdminApi<Nothing, Boolean> UNCONFIRMED_RECOVERY = row(
            "unconfirmed recovery",
            carrier(METADATA, 12, 10_001, "links"),
            PER_TOPIC,
            ANY_NODE,
            new ReportEnvelopes.Flag());

    private AdminApis() {}

    public static List<AdminApi<?, ?>> all() {
        return List.copyOf(ALL);
    }

    /** Returns the row for a request to the balancer. */
    public static AdminApi<BalanceRequest, BalanceReport> balance(BalanceRequest request) {
        return request.action().isOrder() ? BALANCE_ORDER : BALANCE_QUERY;
    }

    private static Carrier carrier(ApiKeys key, int version, int tag, String feature) {
        return new Carrier(key, (short) version, new Tag<>(tag), feature);
    }

    private static <Q, A> AdminApi<Q, A> row(
            String name, Carrier carrier, Permission permission, Routing routing, Envelope<Q, A> envelope) {
        AdminApi<Q, A> api = new AdminApi<>(name, carrier, permission, routing, envelope);
        ALL.add(api);
        return api;
    }

    private static <Q, A> AdminApi<Q, A> table(String action, int tag, Class<Q> request, Class<A> answer) {
        Carrier carrier = carrier(DESCRIBE_PRODUCERS, 0, tag, "tables");
        return row("table " + action, carrier, PER_TOPIC, ANY_NODE, new JsonEnvelope<>(request, answer));
    }

    private static <A> AdminApi<TableMessages.Order, A> tableOrder(String action, int tag, Class<A> answer) {
        Carrier carrier = carrier(DESCRIBE_LOG_DIRS, 4, tag, "tables");
        return row(
                "table " + action,
                carrier,
                ALTER_CLUSTER,
                ANY_NODE,
                new JsonEnvelope<>(TableMessages.Order.class, answer) {
                    @Override
                    public String arguments(TableMessages.Order order) {
                        return order.topic() + "@" + order.build()
                                + (order.acceptsLoss() ? ", accepting a loss of rows" : "");
                    }

                    @Override
                    public boolean isDryRun(TableMessages.Order order) {
                        return order.dryRun();
                    }
                });
    }

    private static <A> AdminApi<DeletedTopicMessages.Order, A> deletedTopicOrder(
            String action, int tag, Class<A> answer) {
        return row(
                "topic " + action,
                carrier(DESCRIBE_LOG_DIRS, 4, tag, "undeleting topics"),
                ALTER_CLUSTER,
                ANY_NODE,
                new JsonEnvelope<>(DeletedTopicMessages.Order.class, answer) {
                    @Override
                    public String arguments(DeletedTopicMessages.Order order) {
                        return order.name() + " "
                                + order.ids().stream().map(TopicIds::toKafka).toList();
                    }

                    @Override
                    public boolean isDryRun(DeletedTopicMessages.Order order) {
                        return order.dryRun();
                    }
                });
    }

    private static <A> AdminApi<Query, A> setAside(Permission permission, Envelope<Query, A> envelope) {
        return row("set-aside " + envelope.action(), SET_ASIDE, permission, CHOSEN_NODE, envelope);
    }

    private static <B, A> AdminApi<LinkRequest<B>, A> link(
            String action, Permission permission, Routing routing, Class<B> body, Class<A> answer) {
        Carrier carrier = permission == ALTER_CLUSTER ? LINK_ORDERS : LINK_QUERIES;
        return row("link " + action, carrier, permission, routing, new LinkEnvelope<>(action, body, answer));
    }
}
