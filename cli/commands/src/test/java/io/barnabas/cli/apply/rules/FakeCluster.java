package io.barnabas.cli.apply.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.cli.apply.rules.Configuration.Layout;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclBinding;

/** A cluster in memory that makes the changes of plans. Its registry has the real rules. */
final class FakeCluster {

    private final Configuration stored = Configuration.empty();
    private final RegistryCopy registry = new RegistryCopy(RegistryState.empty());

    /** The answers to all registrations, by the path of their version. */
    private final Map<List<String>, ObjectNode> versions = new LinkedHashMap<>();

    static ConfigurationFile parse(String yaml) {
        return ConfigurationParser.parse(yaml, EnumSet.allOf(Section.class));
    }

    static FakeCluster with(String yaml) {
        FakeCluster cluster = new FakeCluster();
        cluster.apply(yaml, false);
        return cluster;
    }

    ApplyPlan plan(String yaml, boolean prune) {
        return ApplyPlanner.plan(parse(yaml), state(), prune);
    }

    ApplyPlan apply(String yaml, boolean prune) {
        ApplyPlan plan = plan(yaml, prune);
        assertThat(plan.mistakes()).as(yaml).isEmpty();
        plan.changes().forEach(this::make);
        return plan;
    }

    String export() {
        Export export = Export.of(state().configuration());
        assertThat(export.warnings()).isEmpty();
        return export.yaml();
    }

    void make(Change change) {
        String name = change.resource().name();
        Layout old = stored.topics().get(name);
        switch (change.action()) {
            case Action.CreateTopic(Layout layout) ->
                stored.topics()
                        .put(
                                name,
                                new Layout(
                                        layout.partitions().orElse(1),
                                        layout.replicationFactor().orElse(1)));
            case Action.DeleteTopic _ -> {
                stored.topics().remove(name);
                stored.settings().remove(change.resource());
            }
            case Action.AddPartitions(int total) ->
                stored.topics().put(name, new Layout(OptionalInt.of(total), old.replicationFactor()));
            case Action.Replicate replicate ->
                stored.topics().put(name, new Layout(old.partitions(), OptionalInt.of(replicate.factor())));
            case Action.Setting(String key, Optional<String> value) -> {
                value.ifPresentOrElse(
                        text -> stored.set(change.resource(), key, text),
                        () -> stored.settingsOf(change.resource()).remove(key));
                stored.settings().values().removeIf(Map::isEmpty);
            }
            case Action.ReplaceSpace(var expected, var wanted) -> {
                assertThat(stored.spaces().get(name)).isEqualTo(expected);
                stored.spaces().compute(name, (_, _) -> wanted);
            }
            case Action.AddAcl(AclBinding acl) -> stored.acls().add(acl);
            case Action.RemoveAcl(AclBinding acl) -> stored.acls().remove(acl);
            case Action.Request request -> {
                JsonNode answer = registry.send(request).body();
                request.version().ifPresent(number -> {
                    assertThat(answer.path("version").asInt()).isEqualTo(number);
                    versions.put(
                            List.of(
                                    "subjects",
                                    name,
                                    "versions",
                                    answer.path("version").asText()),
                            ((ObjectNode) answer).put("subject", name));
                });
                if (versions.containsKey(request.path())) {
                    versions.get(request.path()).put("deleted", true);
                }
            }
        }
    }

    ClusterState state() {
        ClusterState state = ClusterState.empty();
        Configuration into = state.configuration();
        into.sections().addAll(EnumSet.allOf(Section.class));
        into.topics().putAll(stored.topics());
        stored.settings().forEach((resource, own) -> into.settings().put(resource, new TreeMap<>(own)));
        into.acls().addAll(stored.acls());
        into.spaces().putAll(stored.spaces());
        state.defaults().dynamic().putAll(stored.settingsOf(Resource.NODES));
        readRegistry(state.registry());
        state.registry().describe(into);
        return state;
    }

    private void readRegistry(RegistryState into) {
        into.versions().addAll(versions.values());
        Set<String> scopes = new TreeSet<>(Set.of(""));
        registry.find(List.of("v1", "metadata", "configured"))
                .orElseThrow()
                .forEach(scope -> scopes.add(scope.asText()));
        for (String scope : scopes) {
            registry.find(List.of("config", scope))
                    .ifPresent(config -> into.configs().put(scope, config));
            registry.find(List.of("mode", scope))
                    .ifPresent(mode -> into.modes().put(scope, mode.path("mode").asText()));
        }
    }
}
