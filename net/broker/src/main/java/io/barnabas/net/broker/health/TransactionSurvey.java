package io.barnabas.net.broker.health;

import io.barnabas.metadata.rules.image.Coordinator;
import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.admin.health.Survey;
import io.barnabas.net.admin.health.rules.IdleTransaction;
import io.barnabas.net.admin.health.rules.NodeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;

/** Finds the idle transactions that no coordinator knows. It finds none unless every coordinator answers. */
final class TransactionSurvey {

    private static final short VERSION = 0;

    private final Supplier<List<Coordinator>> coordinators;
    private final Survey.Transport transport;

    /** @param coordinators returns the coordinator of each shard */
    TransactionSurvey(Supplier<List<Coordinator>> coordinators, Survey.Transport transport) {
        this.coordinators = coordinators;
        this.transport = transport;
    }

    /** Returns the hanging ones among the idle transactions that the nodes have reported. Blocks the calling thread. */
    List<IdleTransaction> hanging(Map<Integer, NodeReport> reports) {
        List<Long> producers = reports.values().stream()
                .flatMap(report -> report.idleTransactions().stream())
                .map(IdleTransaction::producer)
                .distinct()
                .toList();
        if (producers.isEmpty()) {
            return List.of();
        }
        try {
            Optional<List<TransactionState>> known = known(producers);
            return known.isEmpty()
                    ? List.of()
                    : reports.entrySet().stream()
                            .flatMap(report -> stillOpen(
                                    report.getKey(),
                                    report.getValue().idleTransactions().stream()
                                            .filter(idle -> known.get().stream().noneMatch(state -> owns(state, idle)))
                                            .toList()))
                            .toList();
        } catch (CompletionException e) {
            // The verdict has a finding for a node that does not answer.
            return List.of();
        }
    }

    /** Returns the transactions of some producers; empty if a coordinator is loading or has moved. */
    private Optional<List<TransactionState>> known(List<Long> producers) {
        List<Coordinator> before = coordinators.get();
        List<CompletableFuture<Optional<List<TransactionState>>>> asked = before.stream()
                .map(Coordinator::nodeId)
                .distinct()
                .map(node -> knownAt(node, producers))
                .toList();
        List<TransactionState> all = new ArrayList<>();
        for (CompletableFuture<Optional<List<TransactionState>>> future : asked) {
            Optional<List<TransactionState>> answer = future.join();
            if (answer.isEmpty()) {
                return Optional.empty();
            }
            all.addAll(answer.get());
        }
        return before.equals(coordinators.get()) ? Optional.of(all) : Optional.empty();
    }

    private CompletableFuture<Optional<List<TransactionState>>> knownAt(int node, List<Long> producers) {
        return transport
                .ask(node, VERSION, new ListTransactionsRequestData().setProducerIdFilters(producers))
                .thenApply(ListTransactionsResponseData.class::cast)
                .thenCompose(listed -> listed.errorCode() != 0
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : describe(node, listed));
    }

    private CompletableFuture<Optional<List<TransactionState>>> describe(
            int node, ListTransactionsResponseData listed) {
        List<String> ids = listed.transactionStates().stream()
                .map(ListTransactionsResponseData.TransactionState::transactionalId)
                .toList();
        return transport
                .ask(node, VERSION, new DescribeTransactionsRequestData().setTransactionalIds(ids))
                .thenApply(described -> Optional.of(((DescribeTransactionsResponseData) described).transactionStates())
                        .filter(states -> states.stream().allMatch(state -> state.errorCode() == 0)));
    }

    private static boolean owns(TransactionState state, IdleTransaction idle) {
        return state.producerId() == idle.producer()
                && state.topics().stream()
                        .anyMatch(topic -> topic.topic().equals(idle.topic())
                                && topic.partitions().contains(idle.partition()));
    }

    /** Asks a leader again, because its coordinator also forgets a transaction that has ended since the leader's report. */
    private Stream<IdleTransaction> stillOpen(int leader, List<IdleTransaction> unknown) {
        if (unknown.isEmpty()) {
            return Stream.empty();
        }
        DescribeLogDirsResponseData again = (DescribeLogDirsResponseData) transport
                .ask(leader, Survey.LOG_DIRS_VERSION, new DescribeLogDirsRequestData().setTopics(null))
                .join();
        return unknown.stream().filter(NodeReports.idleTransactions(again)::contains);
    }
}
