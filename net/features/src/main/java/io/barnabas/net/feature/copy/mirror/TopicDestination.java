package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.config.Origin;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings.Value;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;

/** The cluster in which {@link CopiedTopics} keeps copies. Methods block, and throw {@code ClusterException}. */
public interface TopicDestination {

    /**
     * A topic of the source that has no copy yet.
     *
     * @param settings empty when the source does not show them to this user
     */
    record Original(TopicDescription topic, Origin origin, Optional<Map<String, Value>> settings) {

        /** Whether it is known to hold the records that wait for another topic. */
        public boolean isSchedule() {
            return ScheduleNames.isSchedule(
                    topic.name(),
                    settings.orElse(Map.of()).entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    setting -> setting.getValue().text())));
        }
    }

    /** Returns the names of the source's topics that are to be copied. */
    Set<String> select(Collection<TopicListing> source);

    /** Returns the names of the topics here that are copies, or would have to be. */
    Set<String> names();

    /** Describes those of some topics that {@link #names} has or that {@link #create} has just created. */
    Map<String, TopicDescription> describe(Set<String> names);

    /** Returns all settings in force of topics here. */
    Map<String, Map<String, Value>> settings(Collection<String> names);

    /** @param existing the source's other selected topics, which exist here already */
    void create(List<Original> missing, Set<String> existing);

    /** @param counts the number of partitions that each topic is to have */
    void addPartitions(Map<String, Integer> counts);

    /**
     * Changes the settings of each topic in one step, as far as this cluster accepts them.
     *
     * @param changes by topic and key; a key without a value is removed
     */
    List<TopicFinding.SettingLeftOut> change(Map<String, Map<String, Optional<String>>> changes);

    /** Receives all findings that hold at the end of a round, also those that were reported before. */
    void report(List<TopicFinding> findings);
}
