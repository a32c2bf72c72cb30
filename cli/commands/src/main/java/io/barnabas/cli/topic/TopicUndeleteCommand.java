package io.barnabas.cli.topic;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.admin.message.DeletedTopicMessages;
import io.barnabas.net.admin.message.DeletedTopicMessages.Deleted;
import io.barnabas.net.common.text.Words;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Brings a deleted topic back. */
@Command(
        name = "undelete",
        description = {
            "Bring back a topic that was deleted within the last day, with its records, its settings and the positions of its groups.",
            "The topic's consumers must be stopped, the name must be free, and enough replicas must be left on running nodes. 'barnabas topic list --deleted' shows the topics that are kept."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas topic undelete orders",
            "  barnabas topic undelete orders --id 3Jk9wzjvRUm2-Zt0c4hVxQ"
        })
final class TopicUndeleteCommand extends ClientCommand implements Runnable {

    @Parameters(paramLabel = "NAME", description = "The topic's name.")
    private String name;

    @Option(names = "--id", paramLabel = "ID", description = "The topic's id, if several deleted topics have the name.")
    private @Nullable String id;

    @Option(
            names = "--ignore-clients",
            description =
                    "Undelete although clients that may be consumers of the topic are connected. A consumer among them can skip records.")
    private boolean ignoresClients;

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            AdminApiClient client = new AdminApiClient(cluster, admin);
            Deleted topic = choose(DeletedTopics.of(client).named(name));
            if (!ignoresClients) {
                requireNoConsumers(client);
            }
            int unready = client.ask(
                    AdminApis.TOPIC_UNDELETE, new DeletedTopicMessages.Order(name, List.of(topic.id()), false));
            if (unready > 0) {
                throw new CommandFailedException("topic " + name + " is back, but " + Counts.of(unready, "partition")
                        + " cannot be used yet; 'barnabas status' shows why");
            }
            spec.commandLine()
                    .getOut()
                    .println("Undeleted " + name + " with " + Counts.of(topic.partitions(), "partition"));
        }
    }

    /**
     * A running consumer would replace the position that comes back: with its own in a later topic of the name, or with the end of the log
     * if it has found none meanwhile. A consumer that no node remembers is listed again, because it keeps asking for the topic.
     */
    private void requireNoConsumers(AdminApiClient client) {
        List<String> consumers =
                client.ask(AdminApis.CLIENT_LIST, new ClientMessages.Query(name, null, null, null)).clients().stream()
                        .filter(one -> one.use().connections() > 0)
                        // A producer may hold records that it still retries.
                        .filter(one -> one.use().bytesIn() == 0 || one.use().bytesOut() > 0)
                        .map(ClientMessages.Client::name)
                        // This command's own connections count under the first id, and a link commits no positions
                        // here.
                        .filter(one -> !one.clientId().equals(ClusterClient.CLIENT_ID)
                                && !one.clientId().startsWith(ClientMessages.ID_OF_LINKS))
                        .map(one -> one.clientId() + " of " + one.user() + " at " + one.address())
                        .toList();
        if (!consumers.isEmpty()) {
            throw new CommandFailedException("a consumer that runs during the undelete could skip records of '" + name
                    + "'; stop " + Words.some(consumers)
                    + ", and start them again afterwards. If none of them is a consumer, add --ignore-clients");
        }
    }

    private Deleted choose(List<Deleted> named) {
        List<Deleted> matching = named.stream()
                .filter(topic -> id == null || DeletedTopics.id(topic).equals(id))
                .toList();
        if (matching.isEmpty()) {
            throw new CommandFailedException(
                    "no deleted topic '" + name + "'" + (id == null ? "" : " with the id " + id)
                            + " is kept; 'barnabas topic list --deleted' shows those that are. A topic that was tiered can be restored with 'barnabas restore'");
        }
        if (matching.size() > 1) {
            throw new CommandFailedException(matching.size() + " deleted topics have the name '" + name
                    + "'; choose one: "
                    + Words.some(matching.stream()
                            .map(topic -> "--id=" + DeletedTopics.id(topic) + " (" + Sizes.inWords(topic.bytes())
                                    + ", deleted at " + DeletedTopics.time(topic.deletedMs()) + ")")
                            .toList()));
        }
        return matching.getFirst();
    }
}
