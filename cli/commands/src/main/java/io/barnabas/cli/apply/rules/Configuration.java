package io.barnabas.cli.apply.rules;

import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The content of a file, or the same facts about a cluster. Its readers fill the collections.
 *
 * @param sections the sections that are described; nothing is known about the others
 * @param settings the settings and quotas that are set, as the cluster stores them; no resource has an empty map
 * @param schemas the versions of each subject by their numbers; no subject has an empty map
 */
public record Configuration(
        Set<Section> sections,
        SortedMap<String, Layout> topics,
        SortedMap<Resource, SortedMap<String, String>> settings,
        Set<AclBinding> acls,
        SortedMap<String, SortedMap<Integer, SchemaVersion>> schemas,
        SortedMap<String, SpaceMessages.Definition> spaces) {

    /** The numbers of a topic; each is empty when the file leaves it to the cluster, or when it was not read. */
    public record Layout(OptionalInt partitions, OptionalInt replicationFactor) {
        public static final Layout UNSPECIFIED = new Layout(OptionalInt.empty(), OptionalInt.empty());

        public Layout(int partitions, int replicationFactor) {
            this(OptionalInt.of(partitions), OptionalInt.of(replicationFactor));
        }
    }

    public static Configuration empty() {
        return new Configuration(
                EnumSet.noneOf(Section.class),
                new TreeMap<>(),
                new TreeMap<>(),
                new HashSet<>(),
                new TreeMap<>(),
                new TreeMap<>());
    }

    public void set(Resource resource, String key, String value) {
        settings.computeIfAbsent(resource, _ -> new TreeMap<>()).put(key, value);
    }

    public void addVersion(String subject, int number, SchemaVersion version) {
        schemas.computeIfAbsent(subject, _ -> new TreeMap<>()).put(number, version);
    }

    public SortedMap<String, String> settingsOf(Resource resource) {
        return settings.getOrDefault(resource, Collections.emptySortedMap());
    }

    SortedMap<Integer, SchemaVersion> versionsOf(String subject) {
        return schemas.getOrDefault(subject, Collections.emptySortedMap());
    }

    /** Returns the resources of a section that have settings. */
    public List<Resource> configured(Section section) {
        return settings.keySet().stream()
                .filter(resource -> resource.section() == section)
                .toList();
    }

    /** Whether this is the name of the schedule topic of a topic that has {@code delay.enable} here. */
    boolean impliesSchedule(String topic) {
        return ScheduleNames.targetName(topic)
                .map(target -> settingsOf(Resource.topic(target)).get(TopicConfigs.DELAY_ENABLE.name()))
                .filter(Boolean::parseBoolean)
                .isPresent();
    }

    /** Returns the ACLs that come and go with the spaces. */
    Set<AclBinding> aclsOfSpaces() {
        return spaces.values().stream().flatMap(space -> space.acls().stream()).collect(Collectors.toSet());
    }

    boolean isEmpty() {
        return topics.isEmpty() && settings.isEmpty() && acls.isEmpty() && schemas.isEmpty() && spaces.isEmpty();
    }
}
