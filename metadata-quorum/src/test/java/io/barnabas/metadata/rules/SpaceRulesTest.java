package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Security;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpaceRulesTest {

    private static final String RETENTION = "retention.ms";
    private static final Space RANGED = new Space(
            "a.",
            List.of("User:anna"),
            Map.of(RETENTION, "50"),
            Map.of(
                    RETENTION,
                    new Space.Range(Optional.of(10.0), Optional.of(100.0)),
                    Space.REPLICATION_FACTOR,
                    new Space.Range(Optional.of(2.0), Optional.empty())),
            Map.of());

    private final AppliedCommands cluster = new AppliedCommands();

    private static Space withPartitions(String prefix, long limit) {
        return new Space(prefix, List.of(), Map.of(), Map.of(), Map.of(Space.Total.PARTITIONS, limit));
    }

    private static MetadataCommand put(AppliedCommands cluster, Space space) {
        return new MetadataCommand.ReplaceSpace(
                space.prefix(), cluster.image().spaces().withPrefix(space.prefix()), Optional.of(space));
    }

    private static MetadataCommand alter(String topic, Map<String, String> set, String... unset) {
        return new MetadataCommand.AlterConfigs(new ConfigResource.Topic(topic), set, List.of(unset));
    }

    @Test
    void newTopicsGetTheDefaultsAndStayInTheRanges() {
        cluster.accept(put(cluster, RANGED));
        cluster.accept(cluster.creation("a.orders", 1, 3, Map.of()));
        cluster.accept(cluster.creation("b.orders", 1, 1, Map.of(RETENTION, "-1")));

        assertThat(cluster.topic("a.orders").configs()).containsEntry(RETENTION, "50");
        assertThat(cluster.refuse(cluster.creation("a.single", 1, 1, Map.of())))
                .contains("POLICY_VIOLATION", "space 'a.'", "replication.factor in the range 2.., not 1");
        for (String value : List.of("-1", "9", "101", "NaN")) {
            assertThat(cluster.refuse(alter("a.orders", Map.of(RETENTION, value))))
                    .contains("10..100, not " + value);
            cluster.refuse(cluster.creation("a.other", 1, 3, Map.of(RETENTION, value)));
        }
        cluster.accept(alter("a.orders", Map.of(RETENTION, "100")));
        assertThat(cluster.refuse(alter("a.orders", Map.of(), RETENTION))).contains("needs a value of its own");
    }

    @Test
    void aNewSpaceChangesNoTopicAndLetsOtherSettingsChange() {
        cluster.accept(cluster.creation("a.old", 5, 1, Map.of(RETENTION, "-1")));
        TopicInfo before = cluster.topic("a.old");

        cluster.accept(put(cluster, RANGED));
        cluster.accept(put(cluster, withPartitions("a.", 2)));
        assertThat(cluster.topic("a.old")).isEqualTo(before);
        cluster.accept(alter("a.old", Map.of("segment.ms", "5000")));
        assertThat(cluster.refuse(new MetadataCommand.CreatePartitions("a.old", 6, List.of())))
                .contains("may have 2 partitions, has 5, and would have 6");
    }

    @Test
    void aHugeTopicIsRefusedBeforeItIsPlacedAndAnExistingOneIsReportedAsSuch() {
        cluster.accept(cluster.creation("a.old", 5, 1, Map.of()));
        cluster.accept(put(cluster, withPartitions("a.", 2)));

        // The placement would have refused this replication factor.
        assertThat(cluster.refuse(cluster.creation("a.wide", 20_000, 99, Map.of())))
                .contains("has 5, and would have 20005");
        assertThat(cluster.refuse(cluster.creation("a.old", 6, 1, Map.of()))).contains("already exists");
    }

    @Test
    void aUserWhoLosesAnAclOfTheSpaceIsNoOwnerUntilItIsNamedAgain() {
        for (AccessRule rule : RANGED.rules()) {
            cluster.accept(put(cluster, RANGED));
            assertThat(cluster.image().security().rules().all()).containsExactlyInAnyOrderElementsOf(RANGED.rules());

            cluster.accept(new MetadataCommand.ChangeAccessRules(List.of(), List.of(rule)));

            assertThat(cluster.image().spaces().withPrefix("a.").orElseThrow().owners())
                    .isEmpty();
        }
    }

    @Test
    void ownersHaveTheirAclsOnlyWhileTheyAreOwners() {
        cluster.accept(put(cluster, RANGED));
        assertThat(cluster.image().security().rules())
                .isEqualTo(Security.NONE.rules().with(RANGED.rules(), List.of()));

        cluster.accept(put(cluster, withPartitions("a.", 1)));
        assertThat(cluster.image().security().rules()).isEqualTo(Security.NONE.rules());
    }

    @Test
    void aChangeThatIsBasedOnAnOlderSpaceIsRefused() {
        cluster.accept(put(cluster, RANGED));
        MetadataCommand late = put(cluster, withPartitions("a.", 1));
        cluster.accept(put(cluster, withPartitions("a.", 2)));

        assertThat(cluster.refuse(late)).contains("has changed meanwhile");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a.b", "dlq.x", "d", "later.", "_", "", "ü"})
    void aNameBelongsToAtMostOneSpace(String prefix) {
        cluster.accept(put(cluster, RANGED));

        assertThat(cluster.refuse(put(cluster, withPartitions(prefix, 1)))).contains("prefix");
    }

    @Test
    void noCommandTakesASpaceBeyondItsPartitions() throws Exception {
        Seeds.run("partitions of a space", 50, random -> {
            AppliedCommands run = new AppliedCommands();
            long limit = random.nextInt(3, 20);
            run.accept(put(run, withPartitions("a.", limit)));
            int refusals = 0;
            for (int step = 0; step < 200; step++) {
                MetadataImage image = run.image();
                String name = List.of("a.", "dlq.a.", "b.").get(random.nextInt(3)) + random.nextInt(4);
                Map<String, String> delays = Map.of(ScheduleTopics.ENABLE, Boolean.toString(random.nextBoolean()));
                MetadataCommand command = switch (random.nextInt(6)) {
                    case 0 -> new MetadataCommand.CreatePartitions(name, random.nextInt(1, 9), List.of());
                    case 1 -> alter(name, delays);
                    case 2 ->
                        image.topic(name)
                                .map(topic -> KeptTopicRules.deletion(image, topic, 0))
                                .orElse(alter(name, delays));
                    case 3 ->
                        new KeptTopicCommand.Undelete(image.keptTopics().byId().keySet().stream()
                                .skip(random.nextInt(3))
                                .findFirst()
                                .orElse(new UUID(0, 0)));
                    default -> run.creation(name, random.nextInt(1, 6), 1, delays);
                };
                Optional<Outcome.Refused> refused =
                        run.apply(command).filter(one -> one.reason() == Refusal.POLICY_VIOLATION);
                refusals += refused.isPresent() ? 1 : 0;
                assertThat(refused.isPresent() && name.startsWith("b.") && !(command instanceof KeptTopicCommand))
                        .as("another team is refused: %s", command)
                        .isFalse();
                assertThat(run.image().topics().values().stream()
                                .filter(topic -> topic.name().contains("a."))
                                .mapToLong(topic -> topic.partitions().size())
                                .sum())
                        .as("%s", command)
                        .isLessThanOrEqualTo(limit);
            }
            assertThat(refusals).isPositive();
        });
    }
}
