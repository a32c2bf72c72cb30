package io.barnabas.cli.shared;

import io.barnabas.net.common.text.Spelling;
import java.util.Collection;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.KafkaException;

/** The messages for a topic or a group that does not exist. They suggest a name only if one is close. */
public final class UnknownNames {

    private UnknownNames() {}

    public static String topic(String name, Supplier<Collection<String>> topics) {
        return "there is no topic '" + name + "'"
                + suggestion(name, topics, "; 'barnabas topic list' lists the topics");
    }

    public static String group(ClusterClient cluster, Admin admin, String name) {
        Supplier<Collection<String>> groups =
                () -> cluster.get(admin.listGroups().valid()).stream()
                        .map(GroupListing::groupId)
                        .toList();
        return "there is no group '" + name + "'"
                + suggestion(name, groups, "; 'barnabas group list' lists the groups");
    }

    /** Returns the end of a message. A failure to list the names must not hide the message itself. */
    public static String suggestion(String name, Supplier<Collection<String>> names, String otherwise) {
        try {
            return Spelling.suggestion(name, names.get(), otherwise);
        } catch (CommandFailedException | KafkaException e) {
            return otherwise;
        }
    }
}
