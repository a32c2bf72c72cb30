package io.barnabas.cli.topic;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ChangeReport;
import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.LossPreviews;
import io.barnabas.cli.shared.Outcomes;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.DeletedTopicMessages;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.internals.Topic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes topics with all their records. */
@Command(
        name = "delete",
        description = {
            "Delete topics with all their records.",
            "The nodes keep the files for a day, unless a disk fills up, so that 'barnabas topic undelete' can bring a topic back."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas topic delete orders --dry-run",
            "  barnabas topic delete orders --yes",
            "  barnabas topic delete orders --erase"
        })
final class TopicDeleteCommand extends ClientCommand implements Runnable {

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private ChangeReport report;

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "The topics' names.")
    private List<String> names;

    @Option(
            names = "--erase",
            description =
                    "Erase the files at once, also those of earlier topics with these names that are deleted already. It cannot be undone, and needs ALTER on the cluster.")
    private boolean erase;

    @Override
    public void run() {
        report.run(confirmation, erase ? this::eraseTopics : this::deleteTopics);
    }

    private void eraseTopics() {
        try (Admin admin = cluster.admin()) {
            AdminApiClient client = new AdminApiClient(cluster, admin);
            // Nothing is deleted for a user who could not erase it.
            client.ask(AdminApis.TOPIC_ERASE, new DeletedTopicMessages.Order(String.join(",", names), List.of(), true));
            DeletedTopics deleted = DeletedTopics.of(client);
            Set<String> listed = cluster.get(admin.listTopics().names());
            List<String> living = names.stream()
                    .distinct()
                    .filter(name -> listed.contains(name) || deleted.named(name).isEmpty())
                    .toList();
            List<UUID> ids = new ArrayList<>();
            names.forEach(name -> deleted.named(name).forEach(topic -> ids.add(topic.id())));
            living.forEach(
                    name -> ids.add(TopicIds.toJava(cluster.topic(admin, name).topicId())));
            confirmation.watchTopics(cluster, admin, names);
            if (!confirmation.proceedWithEach(
                    names,
                    name -> ((living.contains(name) ? preview(admin, name) : "") + earlier(deleted, name)).strip(),
                    "topics cannot be erased")) {
                return;
            }
            if (!living.isEmpty()) {
                delete(admin, living);
            }
            List<Integer> nodes = client.ask(
                            AdminApis.TOPIC_ERASE, new DeletedTopicMessages.Order(String.join(",", names), ids, false))
                    .nodes();
            if (!nodes.isEmpty()) {
                throw new CommandFailedException(
                        "the topics cannot be undeleted any more, but nodes " + nodes
                                + " have not confirmed that their files are gone; a node that is down erases them when it returns");
            }
            report.messages()
                    .println(
                            "Erased the replicas of " + String.join(", ", names) + " on all nodes."
                                    + " The nodes overwrite their journals, which may have copies of records, within about two minutes.");
        }
    }

    private static String earlier(DeletedTopics deleted, String name) {
        return deleted.named(name).stream()
                .map(topic -> " This erases the topic " + name + " that was deleted at "
                        + DeletedTopics.time(topic.deletedMs()) + ", so that it cannot be undeleted.")
                .collect(Collectors.joining());
    }

    private void deleteTopics() {
        try (Admin admin = cluster.admin()) {
            confirmation.watchTopics(cluster, admin, names);
            if (!confirmation.proceedWithEach(names, name -> preview(admin, name), "topics cannot be deleted")) {
                return;
            }
            delete(admin, names);
        }
    }

    private void delete(Admin admin, List<String> topics) {
        new Outcomes(cluster, spec.commandLine().getErr())
                .await(
                        admin.deleteTopics(topics).topicNameValues(),
                        done -> report.messages().println("Deleted " + String.join(", ", done)),
                        "topics were not deleted");
    }

    private String preview(Admin admin, String name) {
        cluster.topic(admin, name);
        new Permissions(cluster, admin).requireDelete(name);
        if (name.equals(Topic.GROUP_METADATA_TOPIC_NAME)) {
            throw new CommandFailedException(name + " is a read-only view of the groups, and cannot be deleted");
        }
        return new LossPreviews(cluster, admin).describeDeletion(name, erase);
    }
}
