package io.barnabas.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand.AppendGroupRecords;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.ratis.protocol.RaftClientReply;

/** Proposes the records of this node's coordinator without blocking, and completes when reads on this node see them. */
final class GroupProposals {

    private final LeaderRequests requests;
    private final ImagePublisher publisher;
    private final ConfirmedRecords confirmed;
    private final Duration timeout;

    GroupProposals(LeaderRequests requests, ImagePublisher publisher, ConfirmedRecords confirmed, Duration timeout) {
        this.requests = requests;
        this.publisher = publisher;
        this.confirmed = confirmed;
        this.timeout = timeout;
    }

    /** See {@link MetadataQuorum#append}. */
    CompletableFuture<CommandResult> append(AppendGroupRecords command, ScheduledExecutorService timer) {
        long callId = UnawaitedEntries.mark(requests.nextProposalId());
        return requests.write(CommandCodec.message(command), callId, timeout, timer)
                .thenCompose(reply -> onceReadable(command, reply));
    }

    /** Has no timeout, or the coordinator would take committed records for lost, and read all groups of their shards again. */
    private CompletableFuture<CommandResult> onceReadable(AppendGroupRecords command, RaftClientReply reply) {
        CommandResult result;
        try {
            result = ResultCodec.decode(reply.getMessage().getContent().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(LeaderRequests.unavailable(e));
        }
        if (!(result instanceof CommandResult.Accepted(CommandReply.GroupRecordsAppended appended, long index))
                || ConfirmedRecords.canKeep(command)
                        && appended.refusedShards().isEmpty()
                        && confirmed.keep(index, command)) {
            return CompletableFuture.completedFuture(result);
        }
        return publisher.reached(index).thenApply(_ -> result);
    }
}
