package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkProblem.Kind;
import io.barnabas.net.admin.message.link.SyncReport;
import io.barnabas.net.admin.message.link.SyncReport.Subject;
import io.barnabas.net.admin.report.BroughtItems;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.ConfiguredCluster;
import io.barnabas.net.feature.copy.link.source.SourceClients;
import io.barnabas.net.feature.copy.link.source.SourceProblems;
import io.barnabas.net.feature.copy.link.sync.rules.ItemKind;
import io.barnabas.tasks.ExpectedFailure;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.NotAvailableException;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import io.barnabas.tasks.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs the tasks of one link at one epoch. Topics, offsets and the rest have a thread each, so that none delays the others. */
final class LinkSync {

    private static final Logger LOG = LoggerFactory.getLogger(LinkSync.class);
    private static final Duration OFTEN = Duration.ofSeconds(1);
    private static final Duration SELDOM = Duration.ofSeconds(5);

    /** Longer than the timeout of the client, which says more about the cause. */
    private static final Duration SOURCE_TIMEOUT = SourceClients.TIMEOUT.multipliedBy(2);

    /** The tasks, each with the right on the source cluster that it needs. Their names are stored with their problems. */
    private enum Part {
        TOPICS(Subject.TOPICS, "topics", "DESCRIBE"),
        OFFSETS(Subject.GROUPS, "groups", "DESCRIBE"),
        USERS(Subject.USERS, "users", "DESCRIBE"),
        ACLS(Subject.ACLS, "ACLs", "DESCRIBE"),
        QUOTAS(Subject.QUOTAS, "quotas", "DESCRIBE_CONFIGS"),
        GROUP_SETTINGS(Subject.OTHER, "group settings", "DESCRIBE_CONFIGS");

        final Subject subject;
        final String noun;
        final String right;

        Part(Subject subject, String noun, String right) {
            this.subject = subject;
            this.noun = noun;
            this.right = right;
        }
    }

    /**
     * The state of a task after its last round.
     *
     * @param succeededNs the start of the last round whose data has been mirrored
     */
    private record State(Optional<Long> succeededNs, boolean isDelayed, List<LinkProblem> problems) {
        static final State NEW = new State(Optional.empty(), false, List.of());
    }

    /** Thrown when the link's addresses lead to another cluster, whose answers must not change anything here. */
    private static final class WrongClusterException extends RuntimeException implements ExpectedFailure {
        private static final long serialVersionUID = 1L;

        final String clusterId;

        WrongClusterException(String clusterId) {
            this.clusterId = clusterId;
        }
    }

    private final Link link;
    private final Standby standby;
    private final TopicTask topicTask;
    private final OffsetGate gate;
    private final SourceHistory history;
    private final SourceUsers users = new SourceUsers();
    private final RunningTask topics;
    private final RunningTask offsets;
    private final RunningTask access;
    private final Map<Part, State> states = new ConcurrentSkipListMap<>();
    private final Map<Part, KnownProblems> lasting = new ConcurrentHashMap<>();
    private final Map<Part, DeletionGuard> guards = new ConcurrentHashMap<>();
    private final Object connecting = new Object();
    private @Nullable ClusterReader source;
    private volatile boolean isStopped;

    LinkSync(Standby standby, Link link, TaskRunner tasks, SchemaInspection schemas) {
        this.link = link;
        this.standby = standby;
        this.history = new SourceHistory(standby);
        this.topicTask = new TopicTask(standby, link, schemas);
        this.gate = new OffsetGate(standby, topicTask);
        this.topics = start(tasks, "topics", OFTEN, isRequested -> run(Part.TOPICS, isRequested, topicTask::run));
        this.offsets = start(
                tasks,
                "offsets",
                OFTEN,
                isRequested -> run(Part.OFFSETS, isRequested, round -> new OffsetTask(standby, round).run(gate)));
        this.access = start(tasks, "access", SELDOM, this::runAccess);
    }

    /** @param step gets whether it runs on request */
    private RunningTask start(TaskRunner tasks, String subject, Duration pause, Consumer<Boolean> step) {
        Task task = new Task(
                        "synchronizing the " + subject + " of link " + link.name(), pause, () -> step.accept(false))
                .onRequest(() -> step.accept(true))
                .hangsAfter(Duration.ofHours(1));
        return tasks.start(task, "link-" + link.name() + "-" + subject);
    }

    private void run(Part task, boolean isRequested, Consumer<SyncRound> work) {
        long begunNs = System.nanoTime();
        try {
            run(task, begunNs, begin(task, isRequested), work);
        } catch (RuntimeException e) {
            fail(task, e);
        }
    }

    private void runAccess(boolean isRequested) {
        long begunNs = System.nanoTime();
        try {
            SyncRound round = begin(Part.USERS, isRequested);
            SourceUsers.Answer answer = users.read(round, standby.image().clusterId());
            Set<String> echoed = takeOver(answer.brought().orElse(List.of()));
            AccessTasks tasks = new AccessTasks(standby, echoed);
            run(Part.USERS, begunNs, round, own -> tasks.users(own, answer));
            run(Part.ACLS, begunNs, round.another(guard(Part.ACLS)), tasks::acls);
            run(Part.QUOTAS, begunNs, round.another(guard(Part.QUOTAS)), own -> {
                tasks.quotas(own);
                // Only Barnabas knows links, and Kafka would close the connection if it lacked the request.
                answer.brought()
                        .flatMap(_ -> users.spaces(own))
                        .ifPresent(spaces -> new SpacesTask(standby, echoed).run(own, spaces));
            });
            run(
                    Part.GROUP_SETTINGS,
                    begunNs,
                    round.another(guard(Part.GROUP_SETTINGS)),
                    own -> new GroupSettingsTask(standby, echoed, own).run());
            history.check(round.sourceNode());
        } catch (RuntimeException e) {
            List.of(Part.USERS, Part.ACLS, Part.QUOTAS, Part.GROUP_SETTINGS).forEach(task -> fail(task, e));
        }
    }

    /**
     * Takes over, once, what a failed-over link of the source has brought from this cluster: after a reverse the source decides on
     * those items. Returns the items that the source still mirrors from here.
     */
    private Set<String> takeOver(List<BroughtItems> links) {
        Set<String> echoed = new HashSet<>();
        for (BroughtItems brought : links) {
            String done = ItemKind.INHERITANCE.key(brought.linkId());
            if (!brought.isFailedOver()) {
                echoed.addAll(brought.items());
            } else if (!standby.link().items().contains(done)) {
                List<String> keys = new ArrayList<>(brought.items());
                keys.removeIf(ItemKind.INHERITANCE::isKindOf);
                keys.add(done);
                standby.own(keys, List.of());
            }
        }
        return echoed;
    }

    private DeletionGuard guard(Part task) {
        return guards.computeIfAbsent(task, _ -> new DeletionGuard(standby, history));
    }

    private KnownProblems known(Part task) {
        return lasting.computeIfAbsent(task, _ -> new KnownProblems(standby, task.name()));
    }

    private SyncRound begin(Part task, boolean isRequested) {
        ClusterReader reader = connect();
        DescribeClusterResult cluster = reader.admin().describeCluster();
        String id = String.valueOf(reader.cluster().get(cluster.clusterId()));
        if (!id.equals(link.source().clusterId())) {
            throw new WrongClusterException(id);
        }
        return new SyncRound(
                reader,
                reader.cluster().get(cluster.nodes()).stream()
                        .findFirst()
                        .orElseThrow(() -> new ClusterException("the source has no live broker")),
                isRequested,
                new Problems(),
                new Problems(),
                guard(task));
    }

    private ClusterReader connect() {
        synchronized (connecting) {
            if (source == null) {
                // A new leader of the quorum may not have applied all that its predecessor has committed.
                Standby.await(standby.quorum().propose(MetadataCommand.NOTHING));
                source = new ClusterReader(
                        new ConfiguredCluster(SourceClients.settings(link), SOURCE_TIMEOUT), SourceClients.admin(link));
            }
            return source;
        }
    }

    private void run(Part task, long begunNs, SyncRound round, Consumer<SyncRound> work) {
        boolean isComplete = false;
        try {
            work.accept(round);
            isComplete = round.delays().list().stream()
                    .noneMatch(delay -> delay.kind() == Kind.SOURCE_UNREACHABLE || delay.kind() == Kind.OTHER);
        } catch (RuntimeException e) {
            if (!(e instanceof ClusterException answer && answer.isCausedBy(UnknownTopicOrPartitionException.class))) {
                fail(task, e);
                return;
            }
            // A topic was created or deleted during the round.
            round.delays()
                    .add(new LinkProblem(
                            Kind.OTHER,
                            "The source's brokers disagree on which topics exist, so the " + task.noun
                                    + " are not up to date.",
                            "Check the source's brokers."));
        }
        State before = states.getOrDefault(task, State.NEW);
        boolean isDelayed = !round.delays().isEmpty();
        List<LinkProblem> problems =
                new ArrayList<>(known(task).update(round.problems().list(), isComplete));
        // A delay of one round, as during an election, is not worth a report.
        if (before.isDelayed() || round.isRequested()) {
            problems.addAll(round.delays().list());
        }
        Optional<Long> asOfNs = task == Part.OFFSETS ? gate.passedNs() : Optional.of(begunNs);
        update(task, new State(isDelayed ? before.succeededNs() : asOfNs, isDelayed, problems));
    }

    private void fail(Part task, RuntimeException failure) {
        if (!isStopped) {
            State before = states.getOrDefault(task, State.NEW);
            LinkProblem problem = problem(task, failure);
            boolean isLasting =
                    problem.kind() == Kind.AUTHORIZATION || problem.kind().isNote();
            List<LinkProblem> problems =
                    new ArrayList<>(known(task).update(isLasting ? List.of(problem) : List.of(), false));
            if (!problems.contains(problem)) {
                problems.add(problem);
            }
            update(task, new State(before.succeededNs(), true, problems));
        }
    }

    private LinkProblem problem(Part task, RuntimeException failure) {
        return switch (failure) {
            case WrongClusterException other -> SourceProblems.wrongCluster(link, other.clusterId);
            case Standby.WriteFailedException _ ->
                new LinkProblem(
                        Kind.WRITE_FAILED,
                        "This cluster cannot store the link's changes: " + failure.getMessage() + ".",
                        "Run 'barnabas status'.");
            case ClusterException e
            when e.isCausedBy(ClusterAuthorizationException.class) ->
                new LinkProblem(
                        Kind.AUTHORIZATION,
                        "The link's user may not describe the source's " + task.noun + ", so they are not mirrored.",
                        "Allow the link's user " + task.right + " on the source cluster.");
            case ClusterException e
            when e.isCausedBy(UnsupportedVersionException.class) ->
                new LinkProblem(
                        Kind.NOT_MIRRORED,
                        "The source's version of Kafka cannot list its " + task.noun + ", so they are not mirrored.",
                        "Create them here manually.");
            case ClusterException _, KafkaException _ -> SourceProblems.of(link, failure);
            default -> {
                if (!InternalErrors.reportIfUnexpected("link " + link.name(), failure)) {
                    LOG.debug("link {}: mirroring the {} failed", link.name(), task.noun, failure);
                }
                yield new LinkProblem(Kind.OTHER, "Mirroring the " + task.noun + " failed: " + failure + ".", "");
            }
        };
    }

    private void update(Part task, State state) {
        List<LinkProblem> known = report().problems();
        states.put(task, state);
        state.problems().stream()
                .filter(problem -> !known.contains(problem))
                .forEach(problem -> LOG.atLevel(problem.kind().isNote() ? Level.INFO : Level.WARN)
                        .log("link {}: {} {}", link.name(), problem.text(), problem.advice()));
    }

    SyncReport report() {
        long nowNs = System.nanoTime();
        Map<Subject, Long> ages = new EnumMap<>(Subject.class);
        List<LinkProblem> problems = new ArrayList<>();
        states.forEach((task, state) -> {
            state.succeededNs()
                    .filter(_ -> task.subject != Subject.OTHER)
                    .ifPresent(
                            atNs -> ages.put(task.subject, Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNs - atNs))));
            problems.addAll(state.problems());
        });
        history.problem().ifPresent(problems::add);
        return new SyncReport(ages, problems.stream().distinct().toList());
    }

    /** Offsets come last: they need the topics, and after a reverse the groups that the link takes over. */
    CompletableFuture<SyncReport> runNow() {
        return CompletableFuture.allOf(topics.runNow(), access.runNow())
                .thenCompose(_ -> offsets.runNow())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        isStopped
                                ? new NotAvailableException(
                                        "the link has changed, or another node leads the metadata quorum")
                                : failure))
                .thenApply(_ -> report());
    }

    /** Completes when the threads have ended and the clients are closed. */
    CompletableFuture<Void> stop() {
        isStopped = true;
        return CompletableFuture.allOf(topics.interrupt(), offsets.interrupt(), access.interrupt())
                .thenRunAsync(this::closeClients, Thread::startVirtualThread);
    }

    private void closeClients() {
        users.close();
        synchronized (connecting) {
            if (source != null) {
                source.admin().close(Duration.ZERO);
            }
        }
    }
}
