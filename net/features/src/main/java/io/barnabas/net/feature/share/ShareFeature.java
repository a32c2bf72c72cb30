package io.barnabas.net.feature.share;

import static io.barnabas.net.broker.connection.Api.api;
import static io.barnabas.net.broker.connection.Api.longApi;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.connection.Api;
import io.barnabas.net.broker.connection.Gate;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.feature.console.RecordAccess;
import io.barnabas.net.feature.share.api.AlterShareGroupOffsetsHandler;
import io.barnabas.net.feature.share.api.DeleteShareGroupOffsetsHandler;
import io.barnabas.net.feature.share.api.DescribeShareGroupOffsetsHandler;
import io.barnabas.net.feature.share.api.ReadShareGroupStateHandler;
import io.barnabas.net.feature.share.api.ShareAcknowledgeHandler;
import io.barnabas.net.feature.share.api.ShareFetchHandler;
import io.barnabas.net.feature.share.api.ShareGroupDescribeHandler;
import io.barnabas.net.feature.share.api.ShareGroupHeartbeatHandler;
import io.barnabas.net.feature.share.api.WriteShareGroupStateHandler;
import io.barnabas.net.feature.share.page.DeadLettersPage;
import io.barnabas.net.feature.share.page.QueuePage;
import io.barnabas.net.feature.share.partition.LetterSearch;
import io.barnabas.net.feature.share.partition.LetterTopics;
import io.barnabas.net.feature.share.partition.RedriveWriter;
import io.barnabas.net.feature.share.partition.ShareSessions;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Share groups (KIP-932), with their dead letters (KIP-1191). */
public final class ShareFeature implements Feature {

    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration SWEEP_PAUSE = Duration.ofSeconds(1);

    private final Broker broker;
    private final RecordAccess records;
    private final LetterTopics letterTopics;
    private final ShareSessions sessions;
    private final LetterSearch letterSearch;
    private final RedriveWriter redrives;
    private volatile List<RunningTask> tasks = List.of();

    public ShareFeature(Broker broker, RecordAccess records) {
        this.broker = broker;
        this.records = records;
        this.letterTopics = new LetterTopics(broker, broker.quorum());
        this.sessions = new ShareSessions(broker, letterTopics);
        this.letterSearch = new LetterSearch(broker, broker.quorum(), sessions);
        this.redrives = new RedriveWriter(broker, broker.quorum(), broker.groups());
    }

    @Override
    public void register(Extensions node) {
        node.apis().addAll(apis());
        node.admin().serve(AdminApis.REDRIVE, redrives);
        node.logDirs()
                .add((response, version, _) ->
                        DeadLetterCondition.addTo(response, sessions.unwrittenDeadLetters(), version));
        node.logDirs()
                .add((response, version, user) ->
                        KeyOrderReports.addTo(response, version, user, sessions.blockedQueues()));
        node.addFindings(KeyOrderReports::findings);
        node.addMetrics(() -> KeyOrderReports.metrics(sessions.keyOrders()));
        node.addFindings(DeadLetterFindings::of);
        node.addFindings(_ -> DeadLetterFindings.ofHolds(broker.image()));
        node.addPage(QueuePage.PATH, new QueuePage(broker));
        node.addPage(
                DeadLettersPage.PATH,
                records.quotas()
                        .counted(new DeadLettersPage(
                                broker,
                                records.control(),
                                records.schemas(),
                                records.quotas(),
                                records.largeRecords())));
    }

    @Override
    public void start() {
        tasks = List.of(
                broker.tasks()
                        .start(
                                new Task("expiring the locks of share groups", SWEEP_PAUSE, sessions::sweep),
                                "share-sweep"),
                broker.tasks()
                        .start(
                                new Task("searching for unwritten dead letters", PAUSE, letterSearch::search),
                                "dead-letter-search"),
                broker.tasks().start(new Task("settling interrupted redrives", PAUSE, redrives::settleAll), "redrives"),
                broker.tasks()
                        .start(
                                new Task("adapting dead letter topics", PAUSE, letterTopics::adapt)
                                        .onlyWhile(broker::leadsQuorum),
                                "dead-letter-topics"));
    }

    @Override
    public void stop() {
        tasks.forEach(task -> task.stop().join());
    }

    private List<Api<?, ?>> apis() {
        Coordination coordination = new Coordination(broker.groups());
        // The progress of an ordered queue can take megabytes, so one thread reads them in turn. It ends when it is
        // idle.
        Executor progressReads = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("share-progress").daemon().factory());
        return List.of(
                api(
                        ApiKeys.SHARE_FETCH,
                        1,
                        2,
                        Gate.group(Operation.READ, request -> Objects.requireNonNullElse(request.groupId(), "")),
                        new ShareFetchHandler(broker, broker.traffic(), sessions)),
                api(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        1,
                        2,
                        Gate.group(Operation.READ, request -> Objects.requireNonNullElse(request.groupId(), "")),
                        new ShareAcknowledgeHandler(broker, sessions)),
                api(
                        ApiKeys.READ_SHARE_GROUP_STATE,
                        0,
                        0,
                        Gate.progress(),
                        new ReadShareGroupStateHandler(broker, coordination, sessions, progressReads)),
                api(
                        ApiKeys.WRITE_SHARE_GROUP_STATE,
                        0,
                        1,
                        Gate.cluster(Operation.CLUSTER_ACTION),
                        new WriteShareGroupStateHandler(broker, coordination)),
                longApi(
                        ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                        0,
                        1,
                        Gate.open(),
                        new DescribeShareGroupOffsetsHandler(broker, coordination, progressReads)),
                longApi(
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                        0,
                        0,
                        Gate.group(Operation.READ, AlterShareGroupOffsetsRequestData::groupId),
                        new AlterShareGroupOffsetsHandler(broker, coordination)),
                longApi(
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        0,
                        0,
                        Gate.group(Operation.DELETE, DeleteShareGroupOffsetsRequestData::groupId),
                        new DeleteShareGroupOffsetsHandler(broker, coordination)),
                api(
                        ApiKeys.SHARE_GROUP_HEARTBEAT,
                        1,
                        1,
                        Gate.group(Operation.READ, ShareGroupHeartbeatRequestData::groupId),
                        new ShareGroupHeartbeatHandler(coordination)),
                longApi(
                        ApiKeys.SHARE_GROUP_DESCRIBE,
                        1,
                        1,
                        Gate.open(),
                        new ShareGroupDescribeHandler(broker, coordination)));
    }
}
