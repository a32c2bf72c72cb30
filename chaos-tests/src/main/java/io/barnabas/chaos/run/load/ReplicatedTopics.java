package io.barnabas.chaos.run.load;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.internals.Topic;

/** The topics of a cluster that have replicas, including the internal ones. */
public final class ReplicatedTopics {

    private ReplicatedTopics() {}

    public static Collection<TopicDescription> describe(Admin admin) throws InterruptedException, ExecutionException {
        Set<String> names = new HashSet<>(admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get());
        // This topic is a view without replicas.
        names.remove(Topic.GROUP_METADATA_TOPIC_NAME);
        return admin.describeTopics(names).allTopicNames().get().values();
    }
}
