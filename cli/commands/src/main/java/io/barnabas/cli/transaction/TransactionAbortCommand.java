package io.barnabas.cli.transaction;

import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.shared.Program;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Words;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Aborts a transaction, of a transactional id or in one partition. */
@Command(
        name = "abort",
        description = {
            "Abort the open transaction of a transactional id, and fence its producer.",
            "With --partition, abort a hanging transaction that no coordinator knows about."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas transaction abort orders-writer",
            "  barnabas transaction abort --partition orders:0 --producer 4711"
        })
final class TransactionAbortCommand implements Runnable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final short END_TXN_VERSION = 3;
    private static final short NO_PRODUCER = -1;

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @ArgGroup(multiplicity = "1")
    private Which which;

    private static final class Which {

        @Parameters(paramLabel = "TRANSACTIONAL_ID", description = "The producer's transactional.id.")
        private String id;

        @ArgGroup(exclusive = false)
        private @Nullable InPartition in;
    }

    private static final class InPartition {

        @Option(
                names = "--partition",
                required = true,
                paramLabel = "TOPIC[:P]",
                converter = PartitionRef.Converter.class,
                description = "The partition with the open transaction, as shown by 'transaction hanging'. A"
                        + " topic name selects all its partitions.")
        private PartitionRef where;

        @Option(
                names = "--producer",
                required = true,
                paramLabel = "ID",
                description = "The producer id that 'transaction hanging' shows.")
        private long producer;
    }

    @Override
    public void run() {
        report.run(confirmation, this::abortTransaction);
    }

    private void abortTransaction() {
        try (Admin admin = cluster.admin()) {
            if (which.id != null) {
                fence(admin, which.id);
            } else {
                abort(admin, Objects.requireNonNull(which.in));
            }
        }
    }

    private void fence(Admin admin, String id) {
        // Fencing an unknown id would create it: for a misspelt one this call fails instead.
        TransactionDescription transaction =
                cluster.get(admin.describeTransactions(List.of(id)).description(id));
        if (!confirmation.proceed(() -> preview(admin, id, transaction))) {
            return;
        }
        cluster.get(admin.fenceProducers(List.of(id)).all());
        report.messages()
                .println("Transactional id " + id + " no longer has an open transaction, and its producer is fenced");
    }

    private List<String> preview(Admin admin, String id, TransactionDescription transaction) {
        requireWrite(admin, id);
        List<String> partitions = transaction.topicPartitions().stream()
                .sorted(PartitionRef.ORDER)
                .map(PartitionRef::name)
                .toList();
        String fenced = "This fences the producer of " + id + ", which must be restarted.";
        return transaction.state() == TransactionState.ONGOING && !partitions.isEmpty()
                ? List.of(
                        fenced, "It discards what the open transaction has written to " + Words.some(partitions) + ".")
                : List.of(fenced);
    }

    /** No response lists the permissions on a transactional id, so this ends the transaction of a producer that cannot exist. */
    private void requireWrite(Admin admin, String id) {
        EndTxnRequestData probe = new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(NO_PRODUCER)
                .setProducerEpoch(NO_PRODUCER);
        try (KafkaConnection node = cluster.connect(
                cluster.get(admin.describeCluster().nodes()).iterator().next(), TIMEOUT)) {
            short error = node.call(ApiKeys.END_TXN, END_TXN_VERSION, probe, EndTxnResponseData.class)
                    .errorCode();
            if (error == Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code()) {
                throw new CommandFailedException("this user is not authorized to write to transactional id " + id
                        + "; 'barnabas acl list' shows the ACLs");
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot check this user's permissions: " + Failures.line(e), e);
        }
    }

    private void abort(Admin admin, InPartition in) {
        Map<TopicPartition, ProducerState> open = open(admin, in);
        if (!confirmation.proceed(() -> {
            open.keySet().forEach(partition -> requireNoOwner(admin, partition, in.producer));
            new Permissions(cluster, admin).requireWriteMarkers();
            return open.entrySet().stream()
                    .map(one -> "This discards the records of " + describe(one.getKey(), one.getValue()) + ".")
                    .toList();
        })) {
            return;
        }
        open.forEach((partition, state) -> {
            // Also after a question, during which the producer may have begun a live transaction.
            requireNoOwner(admin, partition, in.producer);
            writeAbortMarker(admin, partition, state);
            report.messages().println("Aborted " + describe(partition, state));
        });
    }

    private void writeAbortMarker(Admin admin, TopicPartition partition, ProducerState state) {
        AbortTransactionSpec marker = new AbortTransactionSpec(
                partition,
                state.producerId(),
                (short) state.producerEpoch(),
                state.coordinatorEpoch().orElse(0));
        try {
            cluster.get(admin.abortTransaction(marker).all());
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(PolicyViolationException.class)) {
                throw e;
            }
            String name = PartitionRef.name(partition);
            throw new CommandFailedException(
                    "not aborted: the replicas of " + name
                            + " differ, so the transaction may have committed on one of them; run 'barnabas partition verify "
                            + name + "'",
                    e);
        }
    }

    private static String describe(TopicPartition partition, ProducerState state) {
        return "the transaction of producer " + state.producerId() + " in " + PartitionRef.name(partition)
                + " that starts at offset "
                + state.currentTransactionStartOffset().getAsLong();
    }

    /** Returns those of the named partitions in which the producer has a transaction open; fails when there is none. */
    private Map<TopicPartition, ProducerState> open(Admin admin, InPartition in) {
        List<TopicPartition> partitions = in.where.partitions(cluster, admin);
        DescribeProducersResult described = admin.describeProducers(partitions);
        Map<TopicPartition, ProducerState> open = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            cluster.get(described.partitionResult(partition)).activeProducers().stream()
                    .filter(producer -> producer.producerId() == in.producer
                            && producer.currentTransactionStartOffset().isPresent())
                    .forEach(producer -> open.put(partition, producer));
        }
        if (open.isEmpty()) {
            throw new CommandFailedException("producer " + in.producer + " has no transaction open in "
                    + (in.where.partition().isEmpty() ? in.where.topic() : PartitionRef.name(partitions.getFirst()))
                    + "; 'barnabas transaction hanging' lists the open transactions");
        }
        return open;
    }

    /** A transaction that its coordinator knows may yet commit, and would lose what was aborted here. */
    private void requireNoOwner(Admin admin, TopicPartition partition, long producer) {
        Optional<OpenTransactions.Owner> owner;
        try {
            requireSightOfAll(admin);
            OpenTransactions transactions = new OpenTransactions(cluster, admin);
            // Asked twice: a coordinator that moves to another node meanwhile can be missed by both.
            owner = transactions.owner(partition, producer).or(() -> transactions.owner(partition, producer));
        } catch (CommandFailedException e) {
            throw new CommandFailedException(
                    "not aborted, because a coordinator may know the transaction and not all coordinators"
                            + " are reachable: " + e.getMessage(),
                    e);
        }
        owner.map(OpenTransactions.Owner::transactionalId).ifPresent(id -> {
            throw new CommandFailedException("not aborted: this is a live transaction of the transactional id " + id
                    + "; 'barnabas transaction abort " + Program.quoted(id)
                    + "' aborts it in all partitions and fences its producer");
        });
    }

    /** Nodes list only the transactional ids that a user may describe: an id that nobody has shows whether those are all. */
    private void requireSightOfAll(Admin admin) {
        try {
            cluster.get(admin.describeTransactions(List.of(UUID.randomUUID().toString()))
                    .all());
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(TransactionalIdNotFoundException.class)) {
                throw e;
            }
        }
    }
}
