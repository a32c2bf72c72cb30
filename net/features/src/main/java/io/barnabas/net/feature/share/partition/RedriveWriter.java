package io.barnabas.net.feature.share.partition;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.ProducerIds;
import io.barnabas.metadata.group.GroupCoordinator;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.share.RedriveBatch;
import io.barnabas.net.admin.message.share.RedriveProgress;
import io.barnabas.net.broker.Peers.ForwardedUser;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.admin.AdminHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.recordio.FencedWrite;
import io.barnabas.net.broker.recordio.MemoryLease;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordWriter;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes each dead letter back once. The coordinator of a redrive's progress takes one request at a time: it stores an intent,
 * writes the batch, commits the progress, and removes the intent. The batches for several destinations take these steps together,
 * each with an intent of its own. An intent that a failure has left is settled first.
 *
 * <p>A transaction would not do, because share groups also deliver aborted records by default.
 */
public final class RedriveWriter implements AdminHandler<RedriveBatch, RedriveBatch.Outcome> {

    private static final Logger LOG = LoggerFactory.getLogger(RedriveWriter.class);
    private static final long TIMEOUT_S = 10;

    private final ReplicaAccess broker;
    private final MetadataQuorum quorum;
    private final GroupCoordinator groups;
    private final ProducerIds producerIds;
    private final List<ReentrantLock> locks =
            Stream.generate(() -> new ReentrantLock(true)).limit(64).toList();

    public RedriveWriter(ReplicaAccess broker, MetadataQuorum quorum, GroupCoordinator groups) {
        this.broker = broker;
        this.quorum = quorum;
        this.groups = groups;
        this.producerIds = new ProducerIds(quorum, broker.nodeId());
    }

    @Override
    public CompletionStage<RedriveBatch.Outcome> handle(RequestContext context, RedriveBatch request) {
        request.all().forEach(batch -> check(context.access(), batch));
        ForwardedUser user =
                new ForwardedUser(context.login().identity(), context.remote().getAddress());
        return CompletableFuture.supplyAsync(
                () -> inTurn(request.letters().group(), turn -> turn.write(user, request)), Thread::startVirtualThread);
    }

    private static void check(Access access, RedriveBatch batch) {
        RedriveBatch.Letters letters = batch.letters();
        String group = RedriveProgress.groupOf(letters.group());

        if (!access.allowsGroup(Operation.READ, group)
                || !access.allowsTopic(Operation.READ, letters.topic())
                || !access.allowsTopic(Operation.WRITE, letters.destination())) {
            throw AdminException.denied("a redrive needs the permissions to read group '" + group + "' and topic '"
                    + letters.topic() + "', and to write to topic '" + letters.destination() + "'");
        }
        if (!FencedWrite.isIntact(batch.records())) {
            throw AdminException.invalid("the records of the redrive are corrupt");
        }
    }

    /** Settles the intents that failures have left, while their destinations still have the records. */
    public void settleAll() throws IOException {
        for (RedriveIntent intent : broker.image().safety().redrives().values()) {
            try {
                inTurn(intent.letters().group(), turn -> turn);
            } catch (AdminException e) {
                LOG.debug(
                        "the redrive of group {} is not settled here and now",
                        intent.letters().group(),
                        e);
            }
        }
    }

    private interface Work<T> {
        T run(Turn turn) throws IOException;
    }

    /** Takes a group's lock, settles its intents, and does the work. */
    private <T> T inTurn(String shareGroup, Work<T> work) {
        ReentrantLock lock = locks.get(Math.floorMod(shareGroup.hashCode(), locks.size()));
        try {
            if (!lock.tryLock(TIMEOUT_S, TimeUnit.SECONDS)) {
                throw AdminException.unavailable("another redrive is waiting for a write");
            }
            try {
                Turn turn = new Turn(RedriveProgress.groupOf(shareGroup));
                turn.requireCoordinator();
                for (RedriveIntent intent : broker.image().safety().redrives().values()) {
                    if (intent.letters().group().equals(shareGroup)) {
                        turn.settle(intent);
                    }
                }
                return work.run(turn);
            } finally {
                lock.unlock();
            }
        } catch (IOException | CompletionException e) {
            throw AdminException.unavailable(Causes.message(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw AdminException.unavailable("the node is stopping");
        }
    }

    private void propose(MetadataCommand command) {
        if (quorum.propose(command).join() instanceof CommandResult.Refused refused) {
            throw AdminException.refused(refused.message());
        }
    }

    private RedriveIntent end(RedriveIntent intent) {
        propose(new SafetyCommand.EndRedrive(intent));
        return intent;
    }

    /** A batch that was written, unless its destination has rejected it. */
    private record Sent(RedriveIntent intent, Optional<String> rejection) {}

    private interface Step<A, T> {
        T run(A argument) throws IOException;
    }

    /** Runs a step for all arguments at once, and waits until each has succeeded or failed. */
    private static <A, T> List<CompletableFuture<T>> together(List<A> arguments, Step<A, T> step) {
        List<CompletableFuture<T>> results = arguments.stream()
                .map(argument -> CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return step.run(argument);
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        Thread::startVirtualThread))
                .toList();
        results.forEach(result -> result.handle((_, _) -> true).join());
        return results;
    }

    private static void requireSuccess(List<? extends CompletableFuture<?>> results) {
        for (CompletableFuture<?> result : results) {
            try {
                result.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof AdminException refusal ? refusal : e;
            }
        }
    }

    private TopicInfo topic(String name, int partition) {
        return broker.image()
                .topic(name)
                .filter(topic -> topic.partition(partition).isPresent())
                .orElseThrow(() -> AdminException.notFound("there is no partition " + name + ":" + partition));
    }

    /** The work on one group's progress, within one epoch of its coordinator. */
    private final class Turn {

        private final String group;
        private final Coordinator coordinator;

        Turn(String group) {
            this.group = group;
            this.coordinator = broker.image().coordinator(group);
        }

        void requireCoordinator() {
            if (coordinator.nodeId() != broker.nodeId()
                    || !coordinator.equals(broker.image().coordinator(group))) {
                throw AdminException.unavailable("the coordinator of group " + group + " has changed");
            }
        }

        RedriveBatch.Outcome write(ForwardedUser user, RedriveBatch request) throws IOException {
            List<RedriveBatch> batches = request.all();
            RedriveIntent.Letters origin = request.letters().stored();
            UUID topicId = topic(origin.topic(), origin.partition()).id();

            RedriveProgress before = progress(origin);
            List<RedriveIntent.Range> letters = batches.stream()
                    .flatMap(batch -> batch.letters().ranges().stream())
                    .toList();
            // A failure may leave any of the batches written, and the progress must be able to store that.
            boolean fits =
                    batches.size() == 1 ? before.with(letters).text().isPresent() : before.hasRoomForAnyOf(letters);
            if (!fits || letters.stream().anyMatch(letter -> before.contains(letter.offset()))) {
                return outcome(false, "", before, List.of());
            }
            List<CompletableFuture<Sent>> writes = together(batches, batch -> send(user, topicId, batch));
            List<Integer> written = IntStream.range(0, writes.size())
                    .filter(i -> !writes.get(i).isCompletedExceptionally()
                            && writes.get(i).join().rejection().isEmpty())
                    .boxed()
                    .toList();
            List<RedriveIntent> intents =
                    written.stream().map(i -> writes.get(i).join().intent()).toList();
            RedriveProgress after = before.with(intents.stream()
                    .flatMap(intent -> intent.letters().ranges().stream())
                    .toList());
            if (!intents.isEmpty()) {
                commit(intents.getFirst(), after);
            }
            requireSuccess(together(intents, RedriveWriter.this::end));
            requireSuccess(writes);
            return outcome(
                    written.contains(0),
                    writes.getFirst().join().rejection().orElse(""),
                    after,
                    written.stream().filter(i -> i > 0).map(i -> i - 1).toList());
        }

        /** Stores an intent and writes its batch. The intent stays, unless it is certain that nothing was written. */
        private Sent send(ForwardedUser user, UUID topicId, RedriveBatch batch) throws IOException {
            RedriveIntent.Letters letters = batch.letters().stored();
            int partition = letters.destinationPartition();
            TopicInfo destination = topic(letters.destination(), partition);
            RedriveIntent intent = new RedriveIntent(
                    producerIds
                            .next()
                            .copy()
                            .orTimeout(TIMEOUT_S, TimeUnit.SECONDS)
                            .join(),
                    topicId,
                    destination.id(),
                    PartitionReader.atLeader(broker, destination, partition).end(),
                    letters);
            propose(new SafetyCommand.BeginRedrive(intent));
            // Every later coordinator sees the intent only if it was stored in this epoch.
            requireCoordinator();
            try (MemoryLease lease = new MemoryLease(broker.recordMemory().writing())) {
                lease.renew((long) RecordWriter.COPIES * batch.records().remaining());
                new FencedWrite(broker, destination, partition, intent.producerId())
                        .write(user, batch.records())
                        .join();
            } catch (CompletionException e) {
                Throwable cause = Causes.of(e);
                if (!(cause instanceof ApiException)
                        || cause instanceof RetriableException
                        || cause instanceof UnknownServerException) {
                    throw e;
                }
                // The leader has not appended the batch.
                end(intent);
                if (RecordWriter.isRefusal(e)) {
                    return new Sent(intent, Optional.of(Causes.message(e)));
                }
                throw AdminException.refused(
                        "a dead letter could not be written to topic " + destination.name() + ": " + Causes.message(e));
            }
            return new Sent(intent, Optional.empty());
        }

        void settle(RedriveIntent intent) throws IOException {
            RedriveIntent.Letters letters = intent.letters();
            MetadataImage image = broker.image();
            Optional<TopicInfo> destination = image.topic(intent.destinationId());
            if (destination.isPresent() && image.topic(intent.topicId()).isPresent()) {
                RedriveProgress before = progress(letters);
                // While commits fail, the attempts must not fill the destination with markers.
                commit(intent, before);
                if (new FencedWrite(broker, destination.get(), letters.destinationPartition(), intent.producerId())
                        .settle(intent.fromOffset())) {
                    commit(intent, before.with(letters.ranges()));
                }
            }
            end(intent);
        }

        private RedriveProgress progress(RedriveIntent.Letters letters) {
            var read = (GroupResponse.OffsetsRead) ask(new GroupRequest.ReadOffsets(
                    group, Optional.empty(), -1, Optional.of(Map.of(letters.topic(), List.of(letters.partition())))));
            return read.offsets().stream()
                    .findFirst()
                    .map(offset -> new RedriveProgress(offset.offset(), offset.metadata()))
                    .orElseGet(() -> new RedriveProgress(0, ""));
        }

        private void commit(RedriveIntent intent, RedriveProgress progress) {
            var offset = new GroupRequest.OffsetToCommit(
                    intent.topicId(),
                    intent.letters().topic(),
                    intent.letters().partition(),
                    progress.position(),
                    -1,
                    textOf(progress));
            var changed = (GroupResponse.OffsetsChanged) ask(new GroupRequest.CommitOffsets(
                    group, "", Optional.empty(), -1, Optional.empty(), List.of(offset), true));
            if (!changed.errors().isEmpty()) {
                throw AdminException.refused(unusable(changed.errors().values().toString()));
            }
        }

        private GroupResponse ask(GroupRequest request) {
            requireCoordinator();
            GroupResponse response = groups.submit(request).join();
            if (response instanceof GroupResponse.Failed failed) {
                throw AdminException.unavailable(unusable(failed.message()));
            }
            return response;
        }

        private RedriveBatch.Outcome outcome(
                boolean written, String rejection, RedriveProgress progress, List<Integer> moreWritten) {
            return new RedriveBatch.Outcome(written, rejection, progress.position(), textOf(progress), moreWritten);
        }

        private String textOf(RedriveProgress progress) {
            return progress.text().orElseThrow(() -> AdminException.refused(unusable("it has too many gaps")));
        }

        private String unusable(String reason) {
            return "group " + group + ", which tracks the redriven dead letters, cannot be used: " + reason;
        }
    }
}
