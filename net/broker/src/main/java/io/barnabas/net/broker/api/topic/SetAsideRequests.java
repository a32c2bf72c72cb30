package io.barnabas.net.broker.api.topic;

import io.barnabas.log.HangGuard;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.inspect.SetAsideFiles;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.SetAsideMessages;
import io.barnabas.net.admin.message.SetAsideMessages.Contents;
import io.barnabas.net.admin.message.SetAsideMessages.Listing;
import io.barnabas.net.admin.message.SetAsideMessages.Log;
import io.barnabas.net.admin.message.SetAsideMessages.Part;
import io.barnabas.net.admin.message.SetAsideMessages.Query;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminDispatcher;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.rules.MirroredBackLogs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests about this node's set-aside logs, a few at a time and never on an event loop. */
public final class SetAsideRequests {

    private static final Logger LOG = LoggerFactory.getLogger(SetAsideRequests.class);
    private static final int AT_ONCE = 4;
    private static final int MAX_WAITING = 64;
    private static final int TOPIC_ID_LENGTH = 8;

    private final Broker broker;
    private final HangGuard guard = new HangGuard("set-aside-work");
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            AT_ONCE,
            AT_ONCE,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("set-aside-request-", 0).factory());

    public SetAsideRequests(Broker broker) {
        this.broker = broker;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the logs of a node that operators are shown. */
    static List<SetAsideLog> reported(Broker broker) {
        long nowMs = System.currentTimeMillis();
        return broker.partitions().setAside().list().stream()
                .filter(log -> log.isReported(nowMs) && !MirroredBackLogs.covers(broker.image(), log))
                .toList();
    }

    public void register(AdminDispatcher admin) {
        admin.serve(AdminApis.SET_ASIDE_LIST, (_, _) -> run(this::list));
        admin.serve(
                AdminApis.SET_ASIDE_DESCRIBE, (context, query) -> run(() -> describe(open(context.access(), query))));
        admin.serve(
                AdminApis.SET_ASIDE_READ, (context, query) -> run(() -> read(open(context.access(), query), query)));
        admin.serve(AdminApis.SET_ASIDE_DELETE, (_, query) -> run(() -> delete(query.ids())));
    }

    private interface DiskWork<T> {
        T run() throws IOException;
    }

    private <T> CompletableFuture<T> run(DiskWork<T> work) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return work.run();
                        } catch (IOException e) {
                            throw AdminException.refused(DiskFault.reasonOf(e));
                        }
                    },
                    guard.around(threads, broker.partitions()::hungDirectories));
        } catch (RejectedExecutionException e) {
            throw AdminException.unavailable("too many requests for set-aside logs are waiting");
        }
    }

    private static Contents describe(SetAsideFiles files) throws IOException {
        return new Contents(
                files.segments(), files.journaled().orElse(null), files.startOffset(), files.reachedOffset());
    }

    private static SetAsideMessages.Batches read(SetAsideFiles files, Query query) throws IOException {
        SetAsideFiles.Part part = files.read(query.file(), query.position());
        return new SetAsideMessages.Batches(
                new Part(part.fault().orElse(null), part.next()), ByteBuffer.wrap(part.batches()));
    }

    private Listing list() {
        long nowMs = System.currentTimeMillis();
        long undecided = broker.partitions().setAside().list().stream()
                .filter(log -> !log.isReported(nowMs))
                .count();
        return new Listing(
                reported(broker).stream()
                        .map(log -> new Log(
                                broker.nodeId(),
                                log.id(),
                                log.topic(),
                                log.partitionId().toString().substring(0, TOPIC_ID_LENGTH),
                                log.partition(),
                                log.sizeInBytes(),
                                log.timeMs(),
                                log.reason().description(),
                                log.reason().name(),
                                log.path().toString()))
                        .toList(),
                broker.partitions().directories().stream()
                        .filter(directory -> directory.offline().isPresent())
                        .map(directory -> directory.path().toString())
                        .toList(),
                undecided);
    }

    private SetAsideFiles open(Access access, Query query) throws IOException {
        SetAsideLog log = broker.partitions().setAside().list().stream()
                .filter(one -> query.ids().equals(List.of(one.id())))
                .findFirst()
                .orElseThrow(() -> new IOException("the set-aside log no longer exists"));
        if (!access.allowsTopic(Operation.READ, log.topic())) {
            throw new IOException("you may not read topic '" + log.topic() + "'");
        }
        // Without the topic's name, an ACL that denies reading it cannot match.
        if (log.topic().equals(log.partitionId().toString()) && !access.allowsCluster(Operation.ALTER)) {
            throw new IOException("the log's topic is unknown, and you may not alter the cluster");
        }
        requireWorkingDisk(log);
        return new SetAsideFiles(log.path());
    }

    private void requireWorkingDisk(SetAsideLog log) throws IOException {
        if (broker.partitions().isHung(log.path())) {
            throw new IOException("the disk of " + log.path() + " hangs");
        }
    }

    private int delete(List<String> ids) throws IOException {
        Set<String> wanted = new HashSet<>(ids);
        for (SetAsideLog log : broker.partitions().setAside().list()) {
            if (wanted.contains(log.id())) {
                requireWorkingDisk(log);
                broker.partitions().setAside().delete(log.id());
                LOG.info(
                        "deleted the set-aside log {} of {}:{} at an operator's request",
                        log.path(),
                        log.topic(),
                        log.partition());
            }
        }
        return ids.size();
    }
}
