package io.barnabas.metadata;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.RandomSafetyCommands;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.SafetyRules;
import io.barnabas.metadata.rules.claim.StorageClaim;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.metadata.rules.image.SafetyState;
import io.barnabas.metadata.rules.image.StuckLetters;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The {@link SafetyState} is the same at level 10, at level 11, and wherever the level is raised. */
class SafetyMigrationTest {

    private static final UUID TOPIC = new UUID(1, 2);

    private static MetadataImage after(MetadataImage image, MetadataCommand command) throws IOException {
        Outcome outcome =
                MetadataRules.apply(image, CommandCodec.decode(CommandCodec.encode(command)), image.index() + 1);
        MetadataImage next = outcome instanceof Outcome.Changed changed ? changed.image() : image;
        assertThat(ImageCodec.decode(ImageCodec.encode(next))).isEqualTo(next);
        return next;
    }

    private static MetadataImage at(int level) throws IOException {
        return after(MetadataImage.EMPTY, new MetadataCommand.InitClusterAtLevel("c", level));
    }

    @Test
    void aCommandHasTheSameEffectBeforeDuringAndAfterTheMigration() throws Exception {
        Seeds.run("migration", 60, random -> {
            RandomSafetyCommands commands = new RandomSafetyCommands(random);
            RecoveryState recovery = commands.recovery();
            MetadataImage typed = at(11).withRecovery(recovery);
            MetadataImage migrating = at(10).withRecovery(recovery);
            int raisedAt = random.nextInt(50);
            for (int step = 0; step < 50; step++) {
                SafetyCommand command = commands.next(typed);
                MetadataCommand proposed = SafetyRules.atLevelOf(migrating, command);
                assertThat(proposed instanceof SafetyCommand).isEqualTo(step > raisedAt);
                if (step == raisedAt) {
                    migrating = after(migrating, new MetadataCommand.RaiseFeatureLevel(11));
                }
                migrating = after(migrating, proposed);
                typed = after(typed, command);
                assertThat(migrating.safety()).as("after %s", command).isEqualTo(typed.safety());
            }
            assertThat(migrating.configs()).isEmpty();
        });
    }

    @Test
    void theSettingsOfRelease040AreReadAndKeptUntilTheLevelIsRaised() throws IOException {
        String intent =
                ("{'producerId':7,'topicId':'ID','destinationId':'ID','fromOffset':3,'letters':{'group':'g','topic':'dlq.g',"
                                + "'partition':1,'ranges':[{'from':4,'offset':5}],'destination':'jobs','destinationPartition':2}}")
                        .replace('\'', '"')
                        .replace("ID", TOPIC.toString());
        Map<ConfigResource, Map<String, String>> released = Map.of(
                new ConfigResource.Node(-1), Map.of(TOPIC.toString(), "a key differs"),
                new ConfigResource.Node(-160), Map.of("7", intent),
                new ConfigResource.Node(-161), Map.of(TOPIC + ":3", TOPIC.toString()),
                new ConfigResource.Recovery(),
                        Map.ofEntries(
                                entry("finishing.node", "1"),
                                entry("surviving.index", "9"),
                                entry("choosing.replicas", "true"),
                                entry("survivor.1", "a"),
                                entry("replication.factor." + TOPIC, "3"),
                                entry("incomplete." + TOPIC, "0,2"),
                                entry("salvaged." + TOPIC, "2"),
                                entry("covered." + TOPIC, "0"),
                                entry("not.rewound", "g"),
                                entry("shut.out.2", "b"),
                                entry("returned.2", "4"),
                                entry("rival.3", "5"),
                                entry("rejoined.ms", "6"),
                                entry("given.up", "h"),
                                entry("settings.unconfirmed", "true")));
        SafetyState state = new SafetyState(
                Map.of(TOPIC, "a key differs"),
                Map.of(
                        7L,
                        new RedriveIntent(
                                7,
                                TOPIC,
                                TOPIC,
                                3,
                                new RedriveIntent.Letters(
                                        "g", "dlq.g", 1, List.of(new RedriveIntent.Range(4, 5)), "jobs", 2))),
                List.of(new StuckLetters(TOPIC, 3)),
                Optional.empty(),
                new RecoveryState(
                        Optional.of(new UnfinishedRecovery(
                                1,
                                Optional.of(9L),
                                true,
                                Map.of(1, "a"),
                                Map.of(TOPIC, 3),
                                Map.of(TOPIC, Set.of(0, 2)),
                                Map.of(TOPIC, Set.of(2)),
                                Map.of(TOPIC, Set.of(0)),
                                Optional.of("g"))),
                        Map.of(2, "b"),
                        Map.of(2, 4L),
                        Map.of(3, 5L),
                        6,
                        Optional.of("h"),
                        true));
        MetadataImage image = at(10);
        for (ConfigResource resource : released.keySet()) {
            image = after(image, new MetadataCommand.AlterConfigs(resource, released.get(resource), List.of()));
        }

        assertThat(image.safety()).isEqualTo(state);
        assertThat(at(10).withSafety(state).configs()).isEqualTo(released);
        assertThat(after(image, new MetadataCommand.RaiseFeatureLevel(11)).safety())
                .isEqualTo(state);
    }

    /** Release 0.4.0 leaves fields in a claim that its state does not use, and compares the texts. */
    @Test
    void atLevel10AClaimIsExpectedByItsStoredText() throws IOException {
        StorageClaim claim = StorageClaim.of("id", Optional.empty());
        String stored = claim.text().replace("\"ownerNodes\":\"\"", "\"ownerNodes\":\"former\"");
        MetadataImage image = after(at(10), new MetadataCommand.ReplaceStorageClaim("", stored));
        StorageClaim next = claim.taking(List.of(), true);

        assertThat(stored).isNotEqualTo(claim.text());
        assertThat(SafetyRules.atLevelOf(
                        image, new SafetyCommand.ReplaceClaim(Optional.of(claim), next, Optional.empty())))
                .isEqualTo(new MetadataCommand.ReplaceStorageClaim(stored, next.text()));
        assertThat(after(image, new MetadataCommand.ReplaceStorageClaim(claim.text(), next.text())))
                .isSameAs(image);
    }
}
