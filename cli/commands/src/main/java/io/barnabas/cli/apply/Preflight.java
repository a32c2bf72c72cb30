package io.barnabas.cli.apply;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.access.Rules;
import io.barnabas.cli.apply.rules.Action;
import io.barnabas.cli.apply.rules.ApplyPlan;
import io.barnabas.cli.apply.rules.Change;
import io.barnabas.cli.apply.rules.ConfigurationFile;
import io.barnabas.cli.apply.rules.Lockout;
import io.barnabas.cli.apply.rules.Mistake;
import io.barnabas.cli.apply.rules.Resource;
import io.barnabas.cli.apply.rules.Section;
import io.barnabas.cli.apply.rules.SpaceRoom;
import io.barnabas.cli.apply.rules.Stage;
import io.barnabas.cli.apply.rules.Unmanaged;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Permissions;
import io.barnabas.cli.topic.ReplicationChange;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Spelling;
import io.barnabas.net.schema.rules.Rights;
import io.barnabas.net.schema.rules.Subject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;

/** Asks a cluster whether it would accept the changes of a plan from this user, without making any. */
final class Preflight {

    private final Clients clients;
    private final ClusterClient cluster;
    private final Admin admin;
    private final ChangeRequests requests;
    private final ConfigurationFile file;
    private final boolean sharesRacks;
    private final Set<Mistake> mistakes = new TreeSet<>();

    Preflight(Clients clients, ConfigurationFile file, boolean sharesRacks) {
        this.clients = clients;
        this.cluster = clients.cluster();
        this.admin = clients.admin();
        this.requests = new ChangeRequests(cluster, admin, true);
        this.file = file;
        this.sharesRacks = sharesRacks;
    }

    /** @param acls the ACLs that the cluster has now */
    Set<Mistake> check(ApplyPlan plan, Set<AclBinding> acls) {
        plan.stages().forEach((stage, changes) -> {
            if (ChangeRequests.takes(changes.getFirst())) {
                validate(stage, ChangeRequests.byResource(changes));
            }
        });
        checkKeysOfNodes(plan.changes());
        checkReplicas(plan.changes());
        checkRoom(SpaceRoom.growth(plan.changes()));
        checkDeletions(plan.stages().getOrDefault(Stage.DELETED_TOPICS, List.of()));
        checkRegistry(plan.changes());
        for (Stage stage : List.of(Stage.DELETED_SPACES, Stage.SPACES)) {
            Execution.replaceSpaces(clients, plan.stages().getOrDefault(stage, List.of()), true)
                    .forEach((space, reason) -> refuse(space, "", reason));
        }
        if (plan.changes().stream().anyMatch(change -> change.resource().section() == Section.ACLS)) {
            checkAcls(plan.changes(), acls);
            checkGroups(plan.changes());
        }
        return mistakes;
    }

    private void checkRoom(List<Change> growth) {
        if (!growth.isEmpty()) {
            clients.spaces().find(true).stream()
                    .flatMap(all -> all.spaces().stream())
                    .flatMap(use -> SpaceRoom.excess(use, growth).stream())
                    .forEach(excess -> refuse(excess.getKey().resource(), "partitions", excess.getValue()));
        }
    }

    private void checkGroups(List<Change> changes) {
        for (Change change : changes) {
            if (change.action() instanceof Action.AddAcl(AclBinding acl)) {
                Rules.groupError(acl, cluster, admin).ifPresent(reason -> refuse(change.resource(), "", reason));
            }
        }
    }

    private void refuse(Resource resource, String property, String reason) {
        mistakes.add(new Mistake(file.line(resource, property), resource + ": " + reason));
    }

    /**
     * Validates changes, and finds the line of each mistake. A cluster names only the first mistake of a resource, so the settings
     * of a refused one are added one at a time, and those that change nothing in the answer stay.
     */
    private void validate(Stage stage, Map<Resource, List<Change>> changes) {
        Map<Resource, String> refused = requests.send(stage, changes);
        Map<Resource, List<Change>> accepted = new TreeMap<>();
        Map<Resource, Deque<Change>> untried = new TreeMap<>();
        refused.keySet().forEach(resource -> {
            Map<Boolean, List<Change>> parts = requireNonNull(changes.get(resource)).stream()
                    .collect(Collectors.partitioningBy(change -> change.action() instanceof Action.Setting));
            accepted.put(resource, requireNonNull(parts.get(false)));
            untried.put(resource, new ArrayDeque<>(requireNonNull(parts.get(true))));
        });
        Map<Resource, String> withoutSettings = requests.send(stage, accepted);
        withoutSettings.forEach(
                (resource, reason) -> refuse(resource, stage == Stage.PARTITIONS ? "partitions" : "", reason));

        // A setting may need one that comes later, so each that is refused gets a second try.
        Set<Change> refusedOnce = new HashSet<>();
        Set<Resource> explained = new HashSet<>(withoutSettings.keySet());
        untried.values().removeIf(Deque::isEmpty);
        while (!untried.isEmpty()) {
            Map<Resource, List<Change>> trial = new TreeMap<>();
            untried.forEach((resource, rest) -> trial.put(
                    resource,
                    Stream.concat(requireNonNull(accepted.get(resource)).stream(), Stream.of(rest.remove()))
                            .toList()));
            Map<Resource, String> reasons = requests.send(stage, trial);
            trial.forEach((resource, tried) -> {
                String reason = reasons.get(resource);
                if (reason == null || reason.equals(withoutSettings.get(resource))) {
                    accepted.put(resource, tried);
                } else if (refusedOnce.add(tried.getLast())) {
                    requireNonNull(untried.get(resource)).add(tried.getLast());
                } else {
                    explained.add(resource);
                    refuseSetting(tried.getLast(), reason);
                }
            });
            untried.values().removeIf(Deque::isEmpty);
        }
        refused.keySet().removeAll(explained);
        refused.forEach((resource, reason) -> refuse(resource, "", reason));
    }

    private void refuseSetting(Change change, String reason) {
        List<String> known = TopicConfigs.all().keySet().stream()
                .filter(key -> Unmanaged.reason(key).isEmpty())
                .toList();
        // Kafka does not suggest a name itself.
        boolean needsSuggestion = change.resource().section() == Section.TOPICS
                && !known.contains(change.property())
                && !reason.endsWith("?");
        refuse(
                change.resource(),
                change.property(),
                reason + (needsSuggestion ? Spelling.suggestion(change.property(), known) : ""));
    }

    /** Kafka stores any key for its brokers, since a plugin may read it, and then hides its value as a secret. */
    private void checkKeysOfNodes(List<Change> changes) {
        Set<Integer> refusedLines = mistakes.stream().map(Mistake::line).collect(Collectors.toSet());
        List<String> doubtful = changes.stream()
                .filter(change -> change.resource().equals(Resource.NODES)
                        && change.before().isEmpty())
                .map(Change::property)
                .filter(key -> !DynamicKeys.contains(key) && !key.startsWith("listener.name."))
                .filter(key -> !refusedLines.contains(file.line(Resource.NODES, key)))
                .toList();
        if (doubtful.isEmpty()) {
            return;
        }
        String node =
                cluster.get(admin.describeCluster().nodes()).iterator().next().idString();
        List<String> known =
                cluster.config(admin, new ConfigResource(ConfigResource.Type.BROKER, node)).entries().stream()
                        .map(ConfigEntry::name)
                        .toList();
        doubtful.stream()
                .filter(key -> !known.contains(key))
                .forEach(key ->
                        refuse(Resource.NODES, key, "unknown setting '" + key + "'" + Spelling.suggestion(key, known)));
    }

    private void checkReplicas(List<Change> changes) {
        Execution.byFactor(changes).forEach((factor, ofFactor) -> {
            try {
                new ReplicationChange(cluster, admin, Execution.topics(ofFactor), factor, sharesRacks).validate();
            } catch (CommandFailedException e) {
                ofFactor.forEach(change -> refuse(change.resource(), change.property(), Causes.message(e)));
            }
        });
    }

    private void checkDeletions(List<Change> deletions) {
        for (List<String> page : Clients.pages(Execution.topics(deletions))) {
            cluster.get(admin.describeTopics(page, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                            .allTopicNames())
                    .forEach((name, topic) -> {
                        Set<AclOperation> allowed = topic.authorizedOperations();
                        if (allowed != null && !allowed.contains(AclOperation.DELETE)) {
                            refuse(Resource.topic(name), "", "this user is not authorized to delete it");
                        }
                    });
            checkProtection(page);
        }
    }

    /** Kafka's protocol cannot validate a deletion. A user who may not read the settings is refused only by the deletion itself. */
    private void checkProtection(List<String> topics) {
        String key = TopicConfigs.DELETION_PROTECTION.name();
        admin.describeConfigs(topics.stream()
                        .map(Resource::topic)
                        .map(Clients::inKafka)
                        .toList())
                .values()
                .forEach((topic, answer) -> {
                    if (requests.refusal(answer).isEmpty()
                            && cluster.get(answer).get(key) instanceof ConfigEntry entry
                            && Boolean.parseBoolean(entry.value())) {
                        refuse(
                                Resource.topic(topic.name()),
                                "",
                                "it is protected from deletion; add it to the file, or run 'barnabas config unset topic:"
                                        + topic.name() + " " + key + "' first");
                    }
                });
    }

    /** Checks the rights; the planner has checked all else. Other registries than that of Barnabas do not tell them. */
    private void checkRegistry(List<Change> changes) {
        Map<String, Optional<JsonNode>> rights = new HashMap<>();
        for (Change change : changes) {
            if (change.action() instanceof Action.Request request) {
                String subject = request.isForMode() ? "" : change.resource().name();
                Optional<JsonNode> granted = rights.computeIfAbsent(
                        subject,
                        _ -> clients.registry()
                                .findIfServed("/v1/metadata/rights?subject=" + RegistryClient.encoded(subject)));
                for (Rights.Action needed : request.rights()) {
                    if (granted.filter(list -> list.valueStream()
                                    .noneMatch(one -> one.asText().equals(needed.name())))
                            .isPresent()) {
                        String topic = Subject.parse(subject).topic();
                        refuse(
                                change.resource(),
                                change.property(),
                                "this user does not have the " + needed + " permission on "
                                        + (topic.isEmpty() ? "the cluster" : "topic " + topic));
                    }
                }
            }
        }
    }

    private void checkAcls(List<Change> changes, Set<AclBinding> acls) {
        try {
            new Permissions(cluster, admin).requireAlterCluster();
        } catch (CommandFailedException e) {
            refuse(Resource.whole(Section.ACLS), "", Causes.message(e));
            return;
        }
        Optional<String> user = Rules.ownPrincipal(cluster);
        Predicate<String> isSuperUser = principal -> cluster.nodeSetting(admin, "super.users").stream()
                .flatMap(names -> Stream.of(names.split(";")))
                .anyMatch(name -> name.strip().equals(principal));
        if (user.isEmpty() || isSuperUser.test(user.get())) {
            return;
        }
        boolean isOpen = cluster.nodeSetting(admin, "allow.everyone.if.no.acl.found")
                .map(Boolean::parseBoolean)
                .orElse(false);
        Lockout.cause(user.get(), acls, changes, isOpen)
                .ifPresent(change -> refuse(
                        change.resource(),
                        change.property(),
                        (change.isRemoval() ? "removing '" : "adding '") + change.property() + "' would lock out "
                                + user.get()
                                + ", who applies the file; keep that user's permissions on the cluster, or apply the"
                                + " file as another user"));
    }
}
