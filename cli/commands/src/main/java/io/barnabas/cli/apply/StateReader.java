package io.barnabas.cli.apply;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.access.Limits;
import io.barnabas.cli.access.Payer;
import io.barnabas.cli.apply.rules.ClusterState;
import io.barnabas.cli.apply.rules.Configuration;
import io.barnabas.cli.apply.rules.Configuration.Layout;
import io.barnabas.cli.apply.rules.RegistryState;
import io.barnabas.cli.apply.rules.Resource;
import io.barnabas.cli.apply.rules.Section;
import io.barnabas.cli.apply.rules.SettingValues;
import io.barnabas.cli.apply.rules.Unmanaged;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.schema.RegistryContent;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.common.text.Causes;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Reads the state of a cluster, Barnabas or Kafka. Whatever this user may not read is noted, and never taken for missing. */
final class StateReader {

    private static final Set<ConfigSource> OWN = Set.of(
            ConfigSource.DYNAMIC_TOPIC_CONFIG,
            ConfigSource.DYNAMIC_GROUP_CONFIG,
            ConfigSource.DYNAMIC_CLIENT_METRICS_CONFIG);

    private final Clients clients;
    private final ClusterClient cluster;
    private final Admin admin;
    private final ClusterState state = ClusterState.empty();
    private final Configuration into = state.configuration();

    /** The file to compare with, whose topics are the only ones that are read in detail; empty to read all. */
    private final Optional<Configuration> file;

    /** Whether it is an error when the resources of a section cannot be listed. */
    private final boolean needsLists;

    private StateReader(Clients clients, Optional<Configuration> file, boolean needsLists) {
        this.clients = clients;
        this.cluster = clients.cluster();
        this.admin = clients.admin();
        this.file = file;
        this.needsLists = needsLists;
    }

    /** Reads all of some sections. */
    static ClusterState all(Clients clients, Set<Section> sections) {
        StateReader reader = new StateReader(clients, Optional.empty(), true);
        reader.read(sections);
        Stream.of(Section.TOPICS, Section.SCHEMAS)
                .filter(reader.into.sections()::contains)
                .forEach(section -> reader.attempt(section, reader::requireAllTopicsVisible));
        return reader.state;
    }

    /** Reads what is needed to compare a cluster with a file. */
    static ClusterState forFile(Clients clients, Configuration file, boolean prunes) {
        StateReader reader = new StateReader(clients, Optional.of(file), prunes);
        reader.read(file.sections());
        file.acls().stream()
                .map(acl -> acl.pattern().name())
                .distinct()
                .filter(new Schedules(reader.cluster, reader.admin)::contains)
                .forEach(reader.state.schedules()::add);
        if (reader.into.sections().contains(Section.NODES)
                && reader.into.topics().isEmpty()) {
            // Only without topics do lower defaults lose nothing.
            reader.attempt(Section.NODES, reader::requireAllTopicsVisible);
        }
        return reader.state;
    }

    private void read(Set<Section> sections) {
        into.sections().addAll(sections);
        if (sections.contains(Section.TOPICS) || sections.contains(Section.NODES)) {
            readTopics(sections.contains(Section.TOPICS));
        }
        for (Section section : sections) {
            attempt(section, () -> {
                switch (section) {
                    case NODES -> readNodes();
                    case GROUPS, CLIENT_METRICS -> readSettings(list(section));
                    case ACLS -> into.acls().addAll(acls());
                    case QUOTAS -> readQuotas();
                    case TOPICS, SPACES, REGISTRY, SCHEMAS -> {}
                }
            });
        }
        if (Stream.of(Section.SPACES, Section.TOPICS, Section.ACLS).anyMatch(sections::contains)) {
            readSpaces();
        }
        List<Section> ofRegistry =
                sections.stream().filter(Section::isOfRegistry).toList();
        if (!ofRegistry.isEmpty()) {
            readRegistry(ofRegistry);
        }
    }

    /** Runs a step of reading, and notes a section that the cluster lacks or refuses to show. */
    private void attempt(Section section, Runnable step) {
        try {
            step.run();
        } catch (CommandFailedException e) {
            into.sections().remove(section);
            if (e.isCausedBy(SecurityDisabledException.class)) {
                state.absent().put(section, "the cluster has no authorizer");
            } else if (e.isCausedBy(UnsupportedVersionException.class)) {
                state.absent().put(section, "the cluster's release cannot list these settings");
            } else {
                noteRefusal(Resource.whole(section), e);
            }
        }
    }

    private void noteRefusal(Resource resource, CommandFailedException failure) {
        if (!failure.isCausedBy(AuthorizationException.class)) {
            throw failure;
        }
        state.unreadable().put(resource, Causes.message(failure));
    }

    private void readTopics(boolean inDetail) {
        Schedules schedules = new Schedules(cluster, admin);
        Set<String> all = cluster.get(admin.listTopics().names());
        all.stream().filter(name -> schedules.targetOf(name).isPresent()).forEach(state.schedules()::add);
        all.stream()
                // A schedule topic comes and goes with its target.
                .filter(name ->
                        !Unmanaged.isInternalTopic(name) && !state.schedules().contains(name))
                .forEach(name -> into.topics().put(name, Layout.UNSPECIFIED));
        List<String> names = into.topics().keySet().stream()
                .filter(name -> inDetail
                        && file.map(one -> one.topics().containsKey(name)).orElse(true))
                .toList();
        Map<TopicPartition, PartitionReassignment> moves = names.isEmpty() ? Map.of() : moves();
        for (List<String> page : Clients.pages(names)) {
            admin.describeTopics(page)
                    .topicNameValues()
                    .forEach((name, answer) ->
                            answer(Resource.topic(name), answer).ifPresent(topic -> addLayout(topic, moves)));
        }
        readSettings(names.stream().map(Resource::topic).toList());
        // Any topic shows the defaults; one of the file is the most likely to be readable.
        Stream.concat(names.stream(), into.topics().keySet().stream())
                .filter(into.topics()::containsKey)
                .findFirst()
                .ifPresent(this::readDefaults);
    }

    /** Waits for the answer about a resource; empty when it is refused, or is a topic that was deleted meanwhile. */
    private <T> Optional<T> answer(Resource resource, KafkaFuture<T> answer) {
        try {
            return Optional.of(cluster.get(answer));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                into.topics().remove(resource.name());
            } else {
                noteRefusal(resource, e);
            }
            return Optional.empty();
        }
    }

    private Map<TopicPartition, PartitionReassignment> moves() {
        return ifAllowed(admin.listPartitionReassignments().reassignments()).orElse(Map.of());
    }

    private <T> Optional<T> ifAllowed(KafkaFuture<T> answer) {
        try {
            return Optional.of(cluster.get(answer));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** A partition that moves has its old and its new replicas; only the new ones count. */
    private void addLayout(TopicDescription topic, Map<TopicPartition, PartitionReassignment> moves) {
        IntSummaryStatistics replicas = topic.partitions().stream()
                .mapToInt(partition -> Optional.ofNullable(
                                moves.get(new TopicPartition(topic.name(), partition.partition())))
                        .map(move ->
                                move.replicas().size() - move.removingReplicas().size())
                        .orElse(partition.replicas().size()))
                .summaryStatistics();
        into.topics().put(topic.name(), new Layout(topic.partitions().size(), replicas.getMax()));
        if (replicas.getMin() != replicas.getMax()) {
            state.unevenTopics().add(topic.name());
        }
    }

    private void readDefaults(String topic) {
        ConfigResource resource = Clients.inKafka(Resource.topic(topic));
        ifAllowed(admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                        .all())
                .stream()
                .flatMap(configs -> configs.values().stream())
                .flatMap(config -> config.entries().stream())
                .flatMap(entry -> entry.synonyms().stream())
                .filter(source -> source.value() != null)
                .forEach(source -> {
                    if (source.source() == ConfigSource.STATIC_BROKER_CONFIG) {
                        state.defaults().ofFiles().put(source.name(), source.value());
                    } else if (source.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG) {
                        state.defaults().dynamic().put(source.name(), source.value());
                    }
                });
    }

    private void readNodes() {
        addSettings(
                Resource.NODES,
                cluster.config(admin, Clients.inKafka(Resource.NODES)),
                Set.of(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG));
        state.defaults().dynamic().putAll(into.settingsOf(Resource.NODES));
    }

    private Set<Resource> list(Section section) {
        Set<Resource> resources =
                new TreeSet<>(file.map(one -> one.configured(section)).orElse(List.of()));
        var listed = admin.listConfigResources(
                        Set.of(Clients.inKafka(Resource.whole(section)).type()), new ListConfigResourcesOptions())
                .all();
        (needsLists ? cluster.get(listed) : ifAllowed(listed).orElse(List.of()))
                .forEach(resource -> resources.add(new Resource(section, resource.name())));
        return resources;
    }

    private void readSettings(Collection<Resource> resources) {
        for (List<Resource> page : Clients.pages(resources)) {
            Map<ConfigResource, KafkaFuture<Config>> answers = admin.describeConfigs(
                            page.stream().map(Clients::inKafka).toList())
                    .values();
            for (Resource resource : page) {
                answer(resource, requireNonNull(answers.get(Clients.inKafka(resource))))
                        .ifPresent(config -> addSettings(resource, config, OWN));
            }
        }
    }

    private void addSettings(Resource resource, Config config, Set<ConfigSource> own) {
        config.entries().stream()
                .filter(entry -> own.contains(entry.source()) && !entry.isSensitive() && entry.value() != null)
                .filter(entry -> Unmanaged.reason(entry.name()).isEmpty())
                .forEach(entry -> into.set(resource, entry.name(), entry.value()));
    }

    private Collection<AclBinding> acls() {
        return cluster.get(admin.describeAcls(AclBindingFilter.ANY).values());
    }

    /** Topics have the defaults of their spaces, and some ACLs belong to spaces. */
    private void readSpaces() {
        Optional<SpaceMessages.All> found = clients.spaces().find(false);
        found.ifPresent(all -> all.definitions().forEach(space -> into.spaces().put(space.prefix(), space)));
        if (found.isEmpty() && into.sections().remove(Section.SPACES)) {
            state.absent().put(Section.SPACES, "the cluster has no spaces");
        } else if (found.filter(all -> !all.isComplete()).isPresent()
                && needsLists
                && into.sections().remove(Section.SPACES)) {
            state.unreadable().put(Resource.whole(Section.SPACES), "this user may not describe the cluster");
        }
    }

    private void readQuotas() {
        cluster.get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                .forEach((entity, limits) -> {
                    Resource resource = new Resource(Section.QUOTAS, new Payer(entity).toString());
                    if (!new Payer(entity).isExpressible()) {
                        state.unreadable().put(resource, "the name " + entity + " cannot be represented in the file");
                    }
                    limits.forEach((key, value) -> into.set(resource, Limits.shown(key), SettingValues.quota(value)));
                });
    }

    private void readRegistry(List<Section> sections) {
        try {
            if (!clients.registry().hasAddress()) {
                sections.forEach(into.sections()::remove);
                sections.forEach(section -> state.absent()
                        .put(section, "the cluster has no schema registry, and --schema-registry was not given"));
                return;
            }
            RegistryContent content = RegistryContent.read(clients.registry());
            RegistryState registry = state.registry();
            content.versions().forEach((version, answer) -> {
                ObjectNode fields = answer.deepCopy();
                registry.versions()
                        .add(fields.put("subject", version.subject())
                                .put("deleted", content.deleted().contains(version)));
            });
            registry.configs().putAll(content.configs());
            registry.modes().putAll(content.modes());
            content.associations()
                    .forEach(
                            one -> registry.associated().add(one.path("subject").asText()));
            registry.describe(into);
        } catch (CommandFailedException | RegistryRefusal e) {
            sections.forEach(into.sections()::remove);
            sections.forEach(section -> state.unreadable().put(Resource.whole(section), Causes.message(e)));
        }
    }

    /**
     * Fails when the lists of topics and subjects may lack some, since both leave out what a user may not describe. Only ACLs
     * make a difference between names, so it is enough to ask for each name in an ACL, and for one that is in none.
     */
    private void requireAllTopicsVisible() {
        Set<String> names = new TreeSet<>(Set.of(UUID.randomUUID().toString()));
        try {
            acls().stream()
                    .map(AclBinding::pattern)
                    .filter(pattern -> pattern.resourceType() == ResourceType.TOPIC)
                    .forEach(pattern -> names.add(pattern.name()));
        } catch (CommandFailedException e) {
            if (e.isCausedBy(SecurityDisabledException.class)) {
                return;
            }
            throw new CommandFailedException(
                    "the ACLs, which show whether this user sees all topics, cannot be read: " + e.getMessage(),
                    e.getCause());
        }
        names.removeIf(into.topics()::containsKey);
        for (List<String> page : Clients.pages(names)) {
            admin.describeTopics(page).topicNameValues().values().forEach(this::requireVisible);
        }
    }

    private void requireVisible(KafkaFuture<TopicDescription> answer) {
        try {
            cluster.get(answer);
        } catch (CommandFailedException e) {
            if (!e.isCausedBy(UnknownTopicOrPartitionException.class) && !e.isCausedBy(InvalidTopicException.class)) {
                throw e.isCausedBy(AuthorizationException.class)
                        ? new CommandFailedException(
                                "this user may not describe all topics, so some may be hidden", e.getCause())
                        : e;
            }
        }
    }
}
