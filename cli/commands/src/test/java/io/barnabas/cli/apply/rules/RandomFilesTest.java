package io.barnabas.cli.apply.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.apply.rules.Configuration.Layout;
import io.barnabas.seeds.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Properties of exports and plans that hold for any file; {@code -Dseed=N} repeats a run. */
class RandomFilesTest {

    private static final List<String> TOPICS =
            List.of("no", "007", "1e3", "null", "0x1F", "2026-01-01", "-", "a.b", "true", "orders");
    private static final List<String> NAMES = List.of(
            "no",
            "~",
            "<<",
            "a: b",
            "#x",
            " lead",
            "it's",
            "\"",
            "*",
            "a*",
            "&a",
            "[x]",
            "ü😀",
            "tab\there",
            "two\nlines",
            "...",
            "CN=a,OU=b");
    private static final Map<String, List<String>> SETTINGS = new TreeMap<>(Map.of(
            "retention.ms", List.of("-1", "604800000", "1500", "90000"),
            "retention.bytes", List.of("-1", "1073741824", "1000"),
            "cleanup.policy", List.of("compact", "compact,delete", ""),
            "min.cleanable.dirty.ratio", List.of("0.5", "0.125"),
            "confluent.schema.validation.context.name", List.of("007", "7", "TRUE", "1_0")));

    private SplittableRandom random;

    @Test
    @Tag("search")
    void clustersConvergeOnFilesFromAnyState() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + Seeds.count(Seeds.bound(4, 15)); seed++) {
            random = new SplittableRandom(seed);
            try {
                check(file(), file());
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private void check(String start, String wanted) {
        FakeCluster fresh = FakeCluster.with(wanted);
        String export = fresh.export();
        assertThat(fresh.plan(wanted, true).changes()).isEmpty();
        assertThat(fresh.plan(export, true).changes()).isEmpty();
        assertThat(FakeCluster.with(export).export()).isEqualTo(export);

        FakeCluster cluster = FakeCluster.with(start);
        Configuration before = cluster.state().configuration();
        assertThat(cluster.apply(wanted, false).changes()).noneMatch(Change::isRemoval);
        Configuration after = cluster.state().configuration();
        assertThat(after.topics().keySet()).containsAll(before.topics().keySet());
        assertThat(after.acls()).containsAll(before.acls());
        before.settings()
                .forEach((resource, own) ->
                        assertThat(after.settingsOf(resource).keySet()).containsAll(own.keySet()));
        ApplyPlan rest = cluster.plan(wanted, false);
        assertThat(rest.changes()).isEmpty();
        assertThat(cluster.plan(wanted, true).changes().stream().map(Change::toString))
                .containsExactlyInAnyOrderElementsOf(
                        rest.prunable().stream().map(Change::toString).toList());

        FakeCluster interrupted = FakeCluster.with(start);
        List<Change> changes = interrupted.plan(wanted, true).changes();
        changes.subList(0, random.nextInt(changes.size() + 1)).forEach(interrupted::make);
        interrupted.apply(wanted, true);
        assertThat(interrupted.plan(wanted, true).changes()).isEmpty();
        assertThat(interrupted.export()).isEqualTo(export);
    }

    /** Returns a file that any cluster of another such file can be changed to. */
    private String file() {
        Configuration file = Configuration.empty();
        file.sections().addAll(EnumSet.allOf(Section.class));
        file.set(
                Resource.NODES, pick(List.of("log.retention.ms", "max.connections")), pick(List.of("1000", "7200000")));
        for (String topic : some(TOPICS)) {
            file.topics().put(topic, new Layout(topic.length(), random.nextInt(1, 4)));
            some(List.copyOf(SETTINGS.keySet()))
                    .forEach(key -> file.set(Resource.topic(topic), key, pick(SETTINGS.get(key))));
        }
        for (String name : some(NAMES)) {
            file.set(new Resource(Section.GROUPS, name), "errors.deadletterqueue.topic.name", pick(TOPICS));
            file.set(new Resource(Section.CLIENT_METRICS, name), "match", "client_id=" + pick(NAMES) + "x");
            file.set(
                    new Resource(Section.QUOTAS, "user:" + name + pick(List.of("", ",client:*", ",client:\\*"))),
                    pick(List.of("produce", "request")),
                    pick(List.of("1048576", "50", "1.125")));
            String resource = pick(NAMES);
            // An ACL for a topic with a control character can never match, and is rejected.
            boolean isTopic = random.nextBoolean() && resource.chars().noneMatch(Character::isISOControl);
            file.acls()
                    .add(new AclBinding(
                            new ResourcePattern(
                                    isTopic ? ResourceType.TOPIC : ResourceType.GROUP,
                                    resource,
                                    pick(List.of(PatternType.LITERAL, PatternType.PREFIXED))),
                            new AccessControlEntry(
                                    pick(List.of("User:", "User:Group:")) + name,
                                    pick(List.of("*", "::1", "10.0.0.0/8")),
                                    pick(List.of(AclOperation.READ, AclOperation.ALTER_CONFIGS)),
                                    pick(List.of(AclPermissionType.ALLOW, AclPermissionType.DENY)))));
        }
        addSchemas(file);
        return ConfigurationWriter.yaml(file);
    }

    /** Adds subjects that refer to subjects later in the alphabet. Each history is a run of one series of schemas. */
    private void addSchemas(Configuration file) {
        if (random.nextBoolean()) {
            file.set(Resource.subject(""), "compatibility", pick(List.of("FULL", "NONE")));
        }
        String context = pick(List.of("", ":.test:"));
        int types = random.nextInt(1, 4);
        for (int size = 1; size <= types; size++) {
            file.addVersion(
                    context + "type",
                    10 * size,
                    avro("{\"type\":\"fixed\",\"name\":\"T\",\"size\":" + size + "}", List.of()));
        }
        for (String subject : some(List.of("007", "a/b c", "no"))) {
            for (int size = 1, last = random.nextInt(types + 1); size <= last; size++) {
                file.addVersion(
                        context + subject,
                        size,
                        avro("[\"null\",\"T\"]", List.of(new SchemaVersion.Reference("T", "type", 10 * size))));
            }
            if (random.nextBoolean()) {
                file.set(
                        Resource.subject(context + subject),
                        "compatibility",
                        pick(List.of("FORWARD", "FULL_TRANSITIVE")));
            }
            if (random.nextBoolean()) {
                file.set(Resource.subject(context + subject), "validateFields", "true");
            }
        }
    }

    private static SchemaVersion avro(String text, List<SchemaVersion.Reference> references) {
        return new SchemaVersion("AVRO", text, references, new TreeMap<>(), true);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private <T> List<T> some(List<T> choices) {
        return choices.stream().filter(_ -> random.nextBoolean()).toList();
    }
}
