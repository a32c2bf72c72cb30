package io.barnabas.cli.completion;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryOptions;
import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkView;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.Node;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** Lists the names of one kind in a cluster, with the user's own permissions. */
final class ClusterNames {

    @Mixin
    private ClusterClient cluster;

    @Mixin
    private RegistryOptions registry;

    private ClusterNames() {}

    /** Returns the names that may stand at the cursor, whether or not they begin with what is typed. */
    static List<String> at(Cursor cursor) {
        ClusterNames names = new ClusterNames();
        new CommandLine(names).parseArgs(cursor.connection().toArray(String[]::new));
        return cursor.kind() == NameKind.SUBJECT ? names.subjects() : names.fromNodes(cursor.kind(), cursor.prefix());
    }

    private List<String> subjects() {
        try (RegistryClient client = registry.open(cluster)) {
            return client.get("/subjects").valueStream().map(JsonNode::asText).toList();
        }
    }

    private List<String> fromNodes(NameKind kind, String prefix) {
        try (Admin admin = cluster.admin()) {
            return list(admin, kind, prefix).toList();
        }
    }

    private Stream<String> list(Admin admin, NameKind kind, String prefix) {
        return switch (kind) {
            case TOPIC ->
                cluster
                        .get(admin.listTopics(new ListTopicsOptions().listInternal(prefix.startsWith("_")))
                                .names())
                        .stream();
            case PARTITION ->
                prefix.contains(":")
                        ? new PartitionRef(prefix.substring(0, prefix.indexOf(':')), OptionalInt.empty())
                                .partitions(cluster, admin).stream().map(PartitionRef::name)
                        : list(admin, NameKind.TOPIC, prefix);
            case GROUP -> cluster.get(admin.listGroups().valid()).stream().map(GroupListing::groupId);
            case NODE ->
                cluster
                        .get(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                                .nodes())
                        .stream()
                        .map(Node::idString);
            case USER -> cluster.get(admin.describeUserScramCredentials().users()).stream();
            case TRANSACTION ->
                cluster.get(admin.listTransactions().all()).stream().map(TransactionListing::transactionalId);
            case LINK ->
                new AdminApiClient(cluster, admin)
                        .ask(AdminApis.LINK_LIST, LinkRequest.of("")).links().stream()
                                .map(LinkView::name);
            case SUBJECT -> subjects().stream();
            case CONFIG_TARGET ->
                Stream.concat(
                        Stream.of("nodes"),
                        prefixed(
                                admin,
                                prefix,
                                Map.of(
                                        "topic:", NameKind.TOPIC,
                                        "group:", NameKind.GROUP,
                                        "node:", NameKind.NODE,
                                        "loggers:", NameKind.NODE)));
            case ACL_TARGET ->
                Stream.concat(
                        Stream.of("cluster"),
                        prefixed(
                                admin,
                                prefix,
                                Map.of(
                                        "topic:", NameKind.TOPIC,
                                        "group:", NameKind.GROUP,
                                        "transaction:", NameKind.TRANSACTION,
                                        "user:", NameKind.USER)));
            case QUOTA_TARGET -> prefixed(admin, prefix, Map.of("user:", NameKind.USER));
        };
    }

    /** Asks only for the kinds whose type agrees with what is typed. */
    private Stream<String> prefixed(Admin admin, String prefix, Map<String, NameKind> types) {
        return types.entrySet().stream()
                .filter(type -> type.getKey().startsWith(prefix) || prefix.startsWith(type.getKey()))
                .flatMap(type -> {
                    String rest = prefix.substring(
                            Math.min(prefix.length(), type.getKey().length()));
                    try {
                        return list(admin, type.getValue(), rest).map(name -> type.getKey() + name);
                    } catch (CommandFailedException e) {
                        // A user who may not list one kind still gets the others.
                        return Stream.empty();
                    }
                });
    }
}
