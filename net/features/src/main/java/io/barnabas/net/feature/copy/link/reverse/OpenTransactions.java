package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Aborts the transactions that are open in the topics of a link, by fencing their producers. */
record OpenTransactions(PeerAccess broker, Link link) {

    private static final Logger LOG = LoggerFactory.getLogger(OpenTransactions.class);
    private static final String ONGOING = "Ongoing";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Tries once. A coordinator that does not answer is left for the next attempt. */
    void abort() {
        for (NodeInfo node : broker.image().nodes().values()) {
            try {
                if (!node.fenced()) {
                    abortAt(node);
                }
            } catch (IOException e) {
                LOG.debug("the transactions of node {} were not aborted", node.id(), e);
            }
        }
    }

    private void abortAt(NodeInfo node) throws IOException {
        var listed = (ListTransactionsResponseData)
                ask(node, new ListTransactionsRequestData().setStateFilters(List.of(ONGOING)));
        List<String> ids = listed.transactionStates().stream()
                .map(ListTransactionsResponseData.TransactionState::transactionalId)
                .toList();
        if (ids.isEmpty()) {
            return;
        }
        var described = (DescribeTransactionsResponseData)
                ask(node, new DescribeTransactionsRequestData().setTransactionalIds(ids));
        for (var transaction : described.transactionStates()) {
            if (transaction.topics().stream().anyMatch(topic -> isClosed(topic.topic()))) {
                String id = transaction.transactionalId();
                LOG.info("link {}: aborting the open transaction of {}", link.name(), id);
                ApiMessage response = ask(
                        node,
                        new InitProducerIdRequestData()
                                .setTransactionalId(id)
                                .setTransactionTimeoutMs(transaction.transactionTimeoutMs()));
                LOG.debug("the coordinator of {} returned {}", id, response);
            }
        }
    }

    private boolean isClosed(String name) {
        return broker.image()
                .topic(name)
                .flatMap(topic -> link.mirror(topic.id()))
                .isPresent();
    }

    private ApiMessage ask(NodeInfo node, ApiMessage request) throws IOException {
        return Waits.IO.get(
                broker.peers().ask(node, (short) 0, request, TIMEOUT),
                Causes.failing("node " + node.id() + " does not respond"));
    }
}
