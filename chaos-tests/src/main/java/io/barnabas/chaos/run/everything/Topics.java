package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.Aging;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.run.LinkOperator;
import io.barnabas.chaos.run.load.facts.Clients;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates, configures and deletes the topics of a plan, and notes which records may vanish by that. For one thread. */
final class Topics {

    private static final Duration RETENTION = Duration.ofSeconds(40);
    private static final String COPY_RATE = "replica.catchup.bytes.per.second";
    private static final int FAST_BYTES_PER_SECOND = 100 << 20;
    /** Compaction would be too slow for a segment each second if records were larger. */
    private static final int SMALL_VALUE_BYTES = 10_000;

    private static final Duration SETUP = Duration.ofSeconds(60);

    /** The time in which all nodes learn of a change. */
    private static final long SPREAD_MS = 3_000;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The time for which producers run before the late topics are created. */
    private static final Duration HEAD_START = Duration.ofSeconds(2);

    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanClients clients;
    private final PlanLedger ledger;
    private final TeamTopic team;
    private final Map<String, Uuid> firstIds = new HashMap<>();

    /** The topics that the operator has tried to delete, until the end shows what has become of them. */
    private final Set<String> halfDeleted = new TreeSet<>();

    private final Map<String, Successor> successors = new HashMap<>();

    /** The times since which topics are known to keep their records. */
    private final Map<String, Long> keptSinceMs = new HashMap<>();

    /** The aging of tombstones. A new link and the last consumer read whole topics, and must not miss any. */
    private Aging tombstones = Aging.NONE;

    /** A topic that has replaced a deleted one, and that all running nodes have known since a time. */
    private record Successor(Uuid id, long sinceMs) {}

    /** Requests of an admin client. */
    private interface Requests {
        void send(Admin admin) throws InterruptedException, ExecutionException;
    }

    Topics(RandomPlan plan, Clusters clusters, PlanClients clients) {
        this.clients = clients;
        this.plan = plan;
        this.clusters = clusters;
        this.ledger = clusters.ledger();
        this.team = new TeamTopic(plan, clusters);
    }

    TeamTopic team() {
        return team;
    }

    /** Creates the topics and the link, starts the clients, and waits until they work. */
    void prepare() throws InterruptedException {
        for (PlanSite site : clusters.all()) {
            insist(site, admin -> configure(site, admin));
        }
        for (PlanTopic topic : plan.topics()) {
            if (!topic.has(PlanTopic.Feature.LATE)) {
                insist(clusters.first(), admin -> create(topic, admin));
            }
        }
        if (plan.has(Action.REJECT_JOBS)) {
            insist(clusters.first(), FailingJobs::create);
        }
        if (plan.has(Action.DELETE_TEAM_TOPIC)) {
            insist(clusters.first(), team::create);
        }
        if (plan.has(Action.FLOOD_SPACE)) {
            new FloodedSpace(plan, clusters).create();
        }
        if (plan.has(RandomPlan.Feature.BUSY)) {
            insist(clusters.first(), BusyLoad::create);
        }
        clients.start();
        if (!plan.topicsWith(PlanTopic.Feature.LATE).isEmpty()) {
            Thread.sleep(HEAD_START);
        }
        long deadlineMs = ledger.nowMs() + SETUP.toMillis();
        for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.LATE)) {
            Waits.INTERRUPTIBLE.until(Duration.ofMillis(deadlineMs - ledger.nowMs()), PAUSE, () -> ensure(topic));
        }

        List<String> failures =
                clients.awaitProgress(Clients.Role.PRODUCER, Clients.Role.APPLICATION, Clients.Role.SCHEMA_WRITER);
        if (!failures.isEmpty()) {
            throw new IllegalStateException("before the first step, " + String.join("; ", failures));
        }
        // The logins of the clients are over by now, which keep a small machine busy.
        if (clusters.standby().isPresent()) {
            clusters.standby().get().create(plan);
        }
        insist(
                clusters.first(),
                admin -> firstIds.putAll(
                        ids(admin, plan.topics().stream().map(PlanTopic::name).toList())));
        tombstones = plan.aging();
        if (tombstones.isScaled()) {
            for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.COMPACTION)) {
                ensure(topic);
            }
        }
    }

    private void configure(PlanSite site, Admin admin) throws InterruptedException, ExecutionException {
        if (plan.has(RandomPlan.Feature.SECURE)) {
            Users users = site.equals(clusters.first())
                    ? Users.ofFirstCluster(plan)
                    : Users.ofLink(LinkOperator.REVERSED_USER);
            users.create(site, admin);
        }
        if (!plan.topicsWith(PlanTopic.Feature.TIERING).isEmpty()) {
            Map<String, String> storage = new TreeMap<>(site.bucket().settings());
            storage.putAll(plan.aging().storageSettings());
            if (!plan.topicsWith(PlanTopic.Feature.TABLE).isEmpty()) {
                storage.put("table.url", site.tables().url());
            }
            set(admin, ConfigResource.Type.BROKER, "", storage);
        }
        for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.QUEUE)) {
            set(
                    admin,
                    ConfigResource.Type.GROUP,
                    topic.queue(),
                    Map.of("share.auto.offset.reset", "earliest", "share.record.lock.duration.ms", "15000"));
        }
        for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.ORDER)) {
            set(admin, ConfigResource.Type.GROUP, topic.queue(), Map.of("share.order", "key"));
        }
    }

    private Map<String, String> settings(PlanTopic topic) {
        Map<String, String> settings = new TreeMap<>();
        topic.minInsync().ifPresent(count -> settings.put("min.insync.replicas", Integer.toString(count)));
        if (topic.has(PlanTopic.Feature.COMPACTION)) {
            settings.putAll(Map.of(
                    "cleanup.policy", "compact,delete", "segment.ms", "5000", "min.cleanable.dirty.ratio", "0.01"));
        }
        if (topic.has(PlanTopic.Feature.DELAY)) {
            settings.put("delay.enable", "true");
        }
        if (topic.has(PlanTopic.Feature.RETENTION)) {
            settings.putAll(Map.of(
                    "retention.ms",
                    keptSinceMs.containsKey(topic.name()) ? "-1" : Long.toString(RETENTION.toMillis()),
                    "segment.ms",
                    "5000"));
        }
        if (topic.has(PlanTopic.Feature.TIERING)) {
            settings.putAll(
                    Map.of("remote.storage.enable", "true", "local.retention.ms", "3000", "segment.ms", "5000"));
        }
        if (topic.has(PlanTopic.Feature.TABLE)) {
            settings.put("table.mode", topic.has(PlanTopic.Feature.COMPACTION) ? "latest" : "append");
        }
        if (topic.has(PlanTopic.Feature.COMPACTION) && plan.aging().isScaled()) {
            settings.put(
                    "delete.retention.ms",
                    Long.toString(tombstones
                            .of(Aging.Scaled.LOG_CLEANER_DELETE_RETENTION_MS)
                            .toMillis()));
            if (plan.maxValueBytes() <= SMALL_VALUE_BYTES) {
                settings.put("segment.ms", "1000");
            }
        }
        return settings;
    }

    /** Creates a topic, or gives it its settings if a client was faster. */
    private void create(PlanTopic topic, Admin admin) throws InterruptedException, ExecutionException {
        Optional<Short> replicas = topic.replicas().stream()
                .mapToObj(count -> (short) (clusters.hasFailedOver() ? 1 : count))
                .findFirst();
        if (topic.has(PlanTopic.Feature.APPLICATION)) {
            creates(new NewTopic(topic.copies(), Optional.of(1), replicas), admin);
        }
        if (!creates(
                new NewTopic(topic.name(), Optional.of(topic.partitions()), replicas).configs(settings(topic)),
                admin)) {
            set(admin, ConfigResource.Type.TOPIC, topic.name(), settings(topic));
        }
    }

    static boolean creates(NewTopic topic, Admin admin) throws InterruptedException, ExecutionException {
        try {
            admin.createTopics(List.of(topic)).all().get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TopicExistsException) {
                return false;
            }
            throw e;
        }
    }

    static void set(Admin admin, ConfigResource.Type type, String name, Map<String, String> settings)
            throws InterruptedException, ExecutionException {
        List<AlterConfigOp> changes = settings.entrySet().stream()
                .map(setting -> new AlterConfigOp(
                        new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), changes))
                .all()
                .get();
    }

    private static Map<String, Uuid> ids(Admin admin, Collection<String> topics)
            throws InterruptedException, ExecutionException {
        return admin.describeTopics(topics).allTopicNames().get().values().stream()
                .collect(Collectors.toMap(TopicDescription::name, TopicDescription::topicId));
    }

    /** Returns the node that leads a topic's first partition in the first cluster; empty if none is known to. */
    Optional<Integer> leader(String topic) throws InterruptedException {
        List<Node> leaders = new ArrayList<>();
        attempt(
                clusters.first(),
                admin -> admin.describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .values()
                        .forEach(found ->
                                leaders.add(found.partitions().getFirst().leader())));
        return leaders.stream()
                .filter(node -> node != null && node.id() > 0)
                .map(Node::id)
                .findFirst();
    }

    /** Tries to bring a topic into its planned state, and returns whether it did. */
    private boolean ensure(PlanTopic topic) throws InterruptedException {
        PlanSite site = clusters.primary();
        Optional<String> error = attempt(site, admin -> create(topic, admin));
        // A producer has created the schedule topic as an ordinary one, which must have refused its records.
        if (error.filter(text -> text.contains("delete it if its records are not needed"))
                .isPresent()) {
            clients.stop(Clients.Role.PRODUCER, Clients.Role.FORGOTTEN_PRODUCER);
            error = attempt(site, admin -> {
                admin.deleteTopics(List.of("later." + topic.name())).all().get();
                create(topic, admin);
            });
            clients.resume();
        }
        error.ifPresent(text -> clusters.commentary().say("  cannot create " + topic.name() + ": " + text));
        return error.isEmpty();
    }

    void extendRetention(PlanStep step) throws InterruptedException {
        PlanSite site = clusters.primary();
        // A node that is frozen or cut off goes on with the old setting.
        if (site.terminal().succeeds("config set topic:" + step.topic() + " retention.ms=-1", step.manner())
                && site.machines().areUnhindered()) {
            // After a failover, the old cluster keeps its retention for the records that only it has.
            long delayMs = SPREAD_MS + (clusters.hasFailedOver() ? RETENTION.toMillis() : 0);
            keptSinceMs.putIfAbsent(step.topic(), ledger.nowMs() + delayMs);
        }
    }

    /** Notes that the earlier retention may apply again, as after a failover, or when an earlier export is applied. */
    void forgetExtensions() {
        keptSinceMs.clear();
    }

    /** Sets the rate at which the first cluster copies replicas. The slow one is far below that of a topic's producer. */
    void setCopyRate(boolean isSlow) throws InterruptedException {
        ledger.hasSlowCopies.compareAndSet(false, isSlow);
        int rate = isSlow ? Math.clamp(plan.maxValueBytes() / 4, 100, 20_000) : FAST_BYTES_PER_SECOND;
        attempt(
                        clusters.first(),
                        admin -> set(admin, ConfigResource.Type.BROKER, "", Map.of(COPY_RATE, Integer.toString(rate))))
                .ifPresent(error -> clusters.commentary().say("  cannot set " + COPY_RATE + ": " + error));
    }

    /** Ends the throttling, and repeats the changes of settings that a recovery may have lost, as the manual asks. */
    void correctSettings() throws InterruptedException {
        if (ledger.hasSlowCopies.get()) {
            setCopyRate(false);
        }
        for (String topic : keptSinceMs.keySet()) {
            attempt(
                    clusters.primary(),
                    admin -> set(admin, ConfigResource.Type.TOPIC, topic, Map.of("retention.ms", "-1")));
        }
    }

    /** Deletes a topic and creates it again. */
    void recreate(PlanStep step) throws InterruptedException {
        PlanSite site = clusters.primary();
        ledger.expectLoss();
        boolean isDeleted = site.terminal().succeeds("topic delete --yes " + step.topic(), step.manner());
        ensure(plan.topic(step.topic()));
        halfDeleted.add(step.topic());
        successors.remove(step.topic());
        // A node that is frozen or cut off may still accept records for the deleted topic.
        if (isDeleted && site.machines().areUnhindered()) {
            attempt(
                    site,
                    admin -> ids(admin, List.of(step.topic()))
                            .forEach(
                                    (name, id) -> successors.put(name, new Successor(id, ledger.nowMs() + SPREAD_MS))));
        }
    }

    /** Finds out from the healthy cluster whether the doubtful deletions have happened, and prepares the last reading. */
    void resolveDeletions() throws InterruptedException {
        Map<String, Uuid> ids = new HashMap<>();
        attempt(clusters.primary(), admin -> ids.putAll(ids(admin, halfDeleted)));
        // A recovery or a failover can bring a deleted topic back, with its id.
        if (!ledger.hasDamage() && !clusters.hasFailedOver()) {
            halfDeleted.removeIf(topic -> Objects.equals(firstIds.get(topic), ids.get(topic)));
        }
        successors.forEach((topic, successor) -> {
            if (successor.id().equals(ids.get(topic))
                    && !successor.id().equals(firstIds.get(topic))
                    && halfDeleted.remove(topic)) {
                ledger.excuses.add(new Excuse(Excuse.Kind.DELETED, topic, successor.sinceMs()));
            }
        });
        tombstones = Aging.NONE;
        noteDeletions();
        for (PlanTopic topic : plan.topics()) {
            ensure(topic);
        }
    }

    private void noteDeletions() {
        halfDeleted.forEach(topic -> ledger.excuses.add(new Excuse(Excuse.Kind.DELETED, topic, ledger.nowMs())));
        halfDeleted.clear();
    }

    /** Notes all records that may have expired, or been deleted, by now. */
    void noteExpiry() {
        noteDeletions();
        for (PlanTopic topic : plan.topicsWith(PlanTopic.Feature.RETENTION)) {
            long untilMs = Math.min(ledger.nowMs(), keptSinceMs.getOrDefault(topic.name(), Long.MAX_VALUE))
                    - RETENTION.toMillis();
            ledger.excuses.add(new Excuse(Excuse.Kind.EXPIRED, topic.name(), untilMs));
        }
    }

    private void insist(PlanSite site, Requests requests) throws InterruptedException {
        Waits.INTERRUPTIBLE
                .poll(SETUP, PAUSE, () -> attempt(site, requests), Optional::isEmpty)
                .ifPresent(error -> {
                    throw new IllegalStateException("cannot prepare the topics: " + error);
                });
    }

    /** Returns the error, if there is one. */
    private static Optional<String> attempt(PlanSite site, Requests requests) throws InterruptedException {
        try (Admin admin = site.admin()) {
            requests.send(admin);
            return Optional.empty();
        } catch (ExecutionException e) {
            return Optional.of(Causes.message(e));
        }
    }
}
