package io.barnabas.metadata.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorGap;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.StoredProblem;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.Truncation;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LinkRulesTest {

    private static final ConfigResource ORDERS = new ConfigResource.Topic("orders");

    private MetadataImage image = MetadataImage.EMPTY;

    LinkRulesTest() {
        accept(new MetadataCommand.InitClusterAtLevel("here", FeatureLevels.NEWEST));
        accept(new MetadataCommand.RegisterNode(
                "here", 1, new UUID(0, 1), List.of(), "h:1", "h:2", Optional.empty(), new UUID(0, 0)));
        accept(create("paris", "there"));
        accept(add("paris", UUID.randomUUID(), "orders", "t1"));
    }

    @Test
    void aLinkNeedsTheLevelAValidNewNameAndAnotherCluster() {
        assertThat(refusal(create("self", "here"))).contains("is this cluster itself");
        assertThat(refusal(create("paris", "there"))).contains("already exists and is active");
        assertThat(refusal(create("a/b", "there"))).contains("not a valid link name");
        assertThat(refusal(new LinkCommand.UpdateLink(ref("paris"), definition("third"))))
                .contains("mirrors cluster there, not cluster third");
        image = image.withFeatureLevel(7);
        assertThat(refusal(create("rome", "there"))).contains("level 7", "barnabas upgrade finish");
    }

    @Test
    void aFailoverAndItsHistoryTakeEffectTogetherAndOutlastTheLink() {
        accept(new MetadataCommand.AllocateProducerIds(1, 10));
        MetadataCommand failOver = HistoryRules.complete(new LinkCommand.FailOverLink(ref("paris"), Map.of(), 5), 1);
        List<?> partitions = orders().partitions();

        accept(failOver);

        assertThat(link("paris").ownsTopics()).isFalse();
        assertThat(HistoryIds.hasReserved(image, 3)).isFalse();
        assertThat(image.isLive(1)).isTrue();
        assertThat(orders().partitions()).isEqualTo(partitions);
        assertThat(refusal(failOver)).contains("concurrently");
        long registry = image.history().registryId();
        accept(new LinkCommand.DeleteLink(ref("paris")));
        accept(HistoryRules.complete(reversing("back"), 2));
        assertThat(image.history().registryId()).isNotZero().isNotEqualTo(registry);
    }

    @Test
    void atLevel8NoHistoryBegins() {
        image = image.withFeatureLevel(8);
        assertThat(refusal(new MetadataCommand.BeginHistory(1, new HistoryCause.Restore())))
                .contains("feature level");

        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(), 5));
        accept(new LinkCommand.ForgetForkOffsets(ref("paris")));
        assertThat(image.history()).isEqualTo(HistoryIds.FIRST);
    }

    @Test
    void noTwoHistoriesOfATreeShareAProducerId() throws Exception {
        MetadataCommand allocate = new MetadataCommand.AllocateProducerIds(1, 1_000);
        accept(allocate);
        MetadataImage root = image;
        Seeds.run("histories", 10, random -> {
            List<MetadataImage> tree = new ArrayList<>(List.of(root));
            while (tree.size() < 30) {
                image = tree.get(random.nextInt(tree.size()));
                MetadataCommand begin = switch (random.nextInt(3)) {
                    case 0 -> new MetadataCommand.BeginHistory(random.nextLong(), new HistoryCause.Restore());
                    case 1 -> new MetadataCommand.BeginHistory(random.nextLong(), new HistoryCause.QuorumRecovery(1));
                    default -> HistoryRules.complete(create("link" + tree.size(), "there"), random.nextLong());
                };
                // A proposer repeats a command whose answer was lost.
                for (int attempt = 0; attempt < 2; attempt++) {
                    accept(begin);
                    accept(allocate);
                    assertThat(image.nextProducerId()).isLessThan(1L << 53);
                    assertThat(tree)
                            .noneMatch(other -> Math.abs(other.nextProducerId() - image.nextProducerId()) < 1_000);
                    tree.add(image);
                }
            }
        });
    }

    @Test
    void aLinkRemembersWhatItBringsAndBringsNothingAfterTheFailover() {
        Link.Ref active = ref("paris");
        LinkCommand.ItemChanges anna = LinkCommand.ItemChanges.ofUsers(
                List.of(new MetadataCommand.UserChange("anna", "SCRAM-SHA-256", Optional.of("keys"))));
        accept(new LinkCommand.MirrorItems(active, List.of("user:anna"), List.of(), anna));
        assertThat(image.security().users()).containsOnlyKeys("anna");

        accept(new LinkCommand.FailOverLink(active, Map.of(), 5));
        assertThat(link("paris").items()).containsExactly("user:anna");
        assertThat(refusal(new LinkCommand.MirrorItems(active, List.of(), List.of(), anna)))
                .contains("changed or deleted concurrently");
        assertThat(refusal(new LinkCommand.MirrorItems(ref("paris"), List.of(), List.of(), anna)))
                .contains("is failed over");
    }

    @Test
    void clientsChangeAllOfAMirrorTopicButWhatTheLinkOwns() {
        assertThat(orders().configs()).containsEntry("follows", "there/t1");
        assertThat(refusal(new MetadataCommand.AlterConfigs(ORDERS, Map.of(), List.of("follows"))))
                .contains("link 'paris'", "follows");
        assertThat(refusal(new MetadataCommand.CreatePartitions("orders", 3, List.of())))
                .contains("link 'paris'", "add partitions");
        accept(new MetadataCommand.AlterConfigs(ORDERS, Map.of("a", "1", "follows", "there/t1"), List.of()));

        accept(new LinkCommand.UpdateMirrorTopic(ref("paris"), orders().id(), 3, Map.of(), List.of("a", "follows")));
        assertThat(orders().partitions()).hasSize(3);
        assertThat(orders().configs()).isEqualTo(Map.of("follows", "there/t1"));
    }

    @Test
    void gapsAreJoinedWhenTheyTouchOrAreTooManyAndStayUntilTheyAreCleared() {
        UUID id = orders().id();
        for (long from : List.of(10L, 10L, 15L, 30L, 40L, 50L, 60L)) {
            accept(new LinkCommand.RecordMirrorGap(ref("paris"), id, gap(1, from, from + 5)));
        }
        accept(new LinkCommand.RecordMirrorGap(ref("paris"), id, gap(0, 12, 13)));
        assertThat(refusal(new LinkCommand.RecordMirrorGap(ref("paris"), id, gap(2, 0, 1))))
                .contains("no such partition");
        accept(new LinkCommand.UpdateMirrorTopic(ref("paris"), id, 3, Map.of(), List.of()));
        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(), 5));

        assertThat(link("paris").mirror(id).orElseThrow().gaps())
                .containsExactly(gap(0, 12, 13), gap(1, 10, 35), gap(1, 40, 45), gap(1, 50, 55), gap(1, 60, 65));
        accept(new LinkCommand.ClearMirrorGaps(ref("paris")));
        assertThat(link("paris").mirror(id).orElseThrow().gaps()).isEmpty();
    }

    @Test
    void onlyTheirOwnCheckRemovesProblemsBeforeTheFailover() {
        UUID id = orders().id();
        StoredProblem conflict = new StoredProblem("TOPICS", "TOPIC_CONFLICT", "x".repeat(9_000), "");
        LinkCommand store = new LinkCommand.StoreLinkProblems(ref("paris"), "TOPICS", List.of(conflict));
        LinkCommand diverge =
                new LinkCommand.RecordMirrorGap(ref("paris"), id, new MirrorGap(1, MirrorGap.Cause.DIVERGED, 4, 5));
        image = image.withFeatureLevel(8);
        assertThat(List.of(refusal(store), refusal(diverge))).allMatch(text -> text.contains("level 9"));
        image = image.withFeatureLevel(9);

        List.of(store, store, diverge).forEach(this::accept);
        accept(new LinkCommand.StoreLinkProblems(ref("paris"), "USERS", List.of()));
        accept(new LinkCommand.ResolveMirrorGap(ref("paris"), id, 0, MirrorGap.Cause.DIVERGED));
        accept(new LinkCommand.ClearMirrorGaps(ref("paris")));
        assertThat(refusal(new LinkCommand.StoreLinkProblems(
                        ref("paris"), "USERS", Collections.nCopies(StoredProblem.MOST, conflict))))
                .contains("at most");
        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(), 5));
        assertThat(link("paris").problems()).containsExactly(conflict);
        assertThat(conflict.text()).hasSize(4_000);
        assertThat(link("paris").hasDiverged()).isTrue();

        accept(new LinkCommand.ClearMirrorGaps(ref("paris")));
        assertThat(link("paris").problems()).isEmpty();
        assertThat(link("paris").hasDiverged()).isFalse();
    }

    @Test
    void dismissingAGapDoesNotGiveUpKeptRecords() {
        UUID id = orders().id();
        MirrorGap kept = new MirrorGap(1, MirrorGap.Cause.KEPT_START, 0, 5);
        List.of(kept, gap(0, 5, 9)).forEach(gap -> accept(new LinkCommand.RecordMirrorGap(ref("paris"), id, gap)));
        accept(new LinkCommand.ClearMirrorGaps(ref("paris")));
        assertThat(link("paris").mirror(id).orElseThrow().gaps()).containsExactly(kept);
        accept(new LinkCommand.ClearMirrorGaps(ref("paris")));
        assertThat(link("paris").mirror(id).orElseThrow().gaps()).containsExactly(kept);
    }

    private static MirrorGap gap(int partition, long from, long to) {
        return new MirrorGap(partition, MirrorGap.Cause.RETENTION, from, to);
    }

    @Test
    void aTruncationCountsOnlyInTheGenerationOfTheLeadersAnswer() {
        long open = generation(0);
        assertThat(refusal(truncation("paris", open, 50))).contains("is active, so it cannot be truncated");
        reverse();
        long sealed = generation(0);
        assertThat(sealed).isGreaterThan(open);
        accept(truncation("back", open, 50));
        assertThat(orders().partitions().getFirst().truncations()).isEmpty();

        accept(truncation("back", sealed, 50));
        Truncation first = new Truncation(image.index(), 50);
        accept(truncation("back", sealed, 50));
        assertThat(generation(0)).isEqualTo(first.generation());
        assertThat(generation(1)).isEqualTo(sealed);
        assertThat(refusal(truncation("back", generation(0), -1))).contains("offset -1");

        accept(truncation("back", generation(0), 70));
        assertThat(orders().partitions().getFirst().truncations())
                .containsExactly(first, new Truncation(image.index(), 70));
        accept(truncation("back", generation(0), 50));
        assertThat(orders().partitions().getFirst().truncations()).containsExactly(new Truncation(image.index(), 50));
    }

    @Test
    void anUploadedTopicGetsANewIdInsteadOfATruncation() {
        accept(new MetadataCommand.AlterConfigs(ORDERS, Map.of("remote.storage.enable", "true"), List.of()));
        reverse();
        TopicInfo old = orders();
        long sealed = generation(0);
        UUID id = UUID.randomUUID();
        assertThat(refusal(truncation("back", sealed, 50))).contains("uploaded to remote storage");
        assertThat(refusal(new LinkCommand.ReplaceMirrorTopic(
                        ref("back"), old.id(), id, List.of(sealed, sealed - 1), List.of())))
                .contains("were changed concurrently");

        LinkCommand replace =
                new LinkCommand.ReplaceMirrorTopic(ref("back"), old.id(), id, List.of(sealed, sealed), List.of());
        accept(replace);
        assertThat(orders().id()).isEqualTo(id);
        assertThat(orders().configs()).isEqualTo(old.configs());
        assertThat(orders().partitions()).hasSize(2);
        assertThat(link("back").mirrors())
                .isEqualTo(Map.of(id, new MirrorTopic("t9", image.index(), List.of(100L, 200L))));
        assertThat(refusal(replace)).contains("has no topic with the id");
    }

    @Test
    void removedRecordsAreGivenUpOnlyWhileTheLinkThatRemovedThemMirrors() {
        reverse();
        accept(truncation("back", generation(0), 0));
        UUID first = RemovedRecords.truncationId(orders().id(), generation(0));
        assertThat(refusal(confirmation())).contains("is reversing");
        accept(new LinkCommand.FinishReverse(ref("back"), 1));
        accept(new LinkCommand.FailOverLink(ref("back"), Map.of(), 2));
        assertThat(refusal(confirmation())).contains("is failed over");

        accept(reversing("back"));
        accept(truncation("back", generation(0), 0));
        UUID second = RemovedRecords.truncationId(orders().id(), generation(0));
        UUID replaced = orders().id();
        accept(new LinkCommand.ReplaceMirrorTopic(
                ref("back"), replaced, UUID.randomUUID(), List.of(generation(0), generation(1)), List.of(0L, 200L)));
        accept(new LinkCommand.FinishReverse(ref("back"), 3));
        assertThat(List.of(first, second, replaced)).noneMatch(image.deletedTopics()::contains);
        accept(confirmation());
        accept(new LinkCommand.DeleteLink(ref("back")));

        assertThat(List.of(first, second, replaced))
                .filteredOn(image.deletedTopics()::contains)
                .containsExactly(second, replaced);
    }

    private LinkCommand confirmation() {
        return new LinkCommand.ConfirmMirroredBack(ref("back"), List.of(orders().id()));
    }

    private void reverse() {
        accept(new LinkCommand.DeleteLink(ref("paris")));
        accept(reversing("back"));
    }

    private long generation(int partition) {
        return orders().partitions().get(partition).members().generation();
    }

    private LinkCommand truncation(String link, long generation, long offset) {
        return new LinkCommand.TruncatePartitions(
                ref(link),
                List.of(new PartitionTruncation(orders().id(), 0, generation, offset)),
                Map.of(orders().id(), List.of(300L, 200L)));
    }

    @Test
    void twoLinksCannotWriteToOneTopic() {
        accept(create("rome", "there"));
        assertThat(refusal(add("rome", orders().id(), "orders", "t1")))
                .contains("is already a mirror topic of link 'paris'");
        assertThat(refusal(add("rome", UUID.randomUUID(), "orders", "t1")))
                .contains("is already a mirror topic of link 'paris'");
        assertThat(refusal(reversing("oslo"))).contains("is already a mirror topic of link 'paris'");
    }

    @Test
    void theTopicsOfADeletedLinkStayClosedAndOnlyTheSameSourceTopicAdoptsThem() {
        accept(new LinkCommand.DeleteLink(ref("paris")));
        assertThat(orders().configs()).containsEntry("follows", "there/t1");
        accept(create("rome", "there"));
        assertThat(refusal(add("rome", orders().id(), "orders", "t2"))).contains("is not a copy");
        accept(add("rome", orders().id(), "orders", "t1"));
        assertThat(image.links().owner(orders().id())).contains(link("rome"));
    }

    @Test
    void aTopicOfThisClusterIsNotAdopted() {
        MetadataCommand.CreateTopic own = topic(UUID.randomUUID(), "own");
        accept(own);
        assertThat(refusal(add("paris", own.topicId(), "own", "t2"))).contains("is not a copy");
        assertThat(image.topic("own").orElseThrow().configs()).doesNotContainKey("follows");
    }

    @Test
    void mirrorTopicsAreCreatedAndGrowWhileANodeIsDown() {
        accept(new MetadataCommand.RegisterNode(
                "here", 2, new UUID(0, 2), List.of(), "h:3", "h:4", Optional.empty(), new UUID(0, 0)));
        accept(new MetadataCommand.FenceNode(2, image.index()));
        MetadataCommand.CreateTopic wide =
                new MetadataCommand.CreateTopic(UUID.randomUUID(), "wide", 1, 2, List.of(), Map.of());
        accept(FencedPlacement.complete(image, new LinkCommand.AddMirrorTopic(ref("paris"), wide, "t2")));
        accept(FencedPlacement.complete(
                image, new LinkCommand.UpdateMirrorTopic(ref("paris"), wide.topicId(), 3, Map.of(), List.of())));
        assertThat(image.topic("wide").orElseThrow().partitions())
                .hasSize(3)
                .allMatch(partition -> partition.replicas().equals(List.of(1, 2)));
    }

    @Test
    void aDeletedMirrorTopicLeavesItsLink() {
        UUID id = orders().id();
        accept(new MetadataCommand.DeleteTopic(id));
        assertThat(link("paris").mirrors()).isEmpty();
        assertThat(refusal(new LinkCommand.UpdateMirrorTopic(ref("paris"), id, 5, Map.of(), List.of())))
                .contains("has no topic");
        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(id, List.of(5L)), 9));
    }

    @Test
    void aFailoverOpensTheTopicsAndLateProposalsChangeNothing() {
        LinkCommand late = add("paris", UUID.randomUUID(), "late", "t2");
        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(orders().id(), List.of(70L)), 9));

        assertThat(orders().configs()).isEmpty();
        assertThat(link("paris").mirror(orders().id()).orElseThrow().forkOffsets())
                .containsExactly(70L, MirrorTopic.UNKNOWN_FORK);
        assertThat(refusal(late)).contains("changed or deleted concurrently");
        assertThat(refusal(add("paris", UUID.randomUUID(), "late", "t2"))).contains("is failed over");
        assertThat(refusal(new LinkCommand.SetLinkPaused(ref("paris"), false, 9)))
                .contains("cannot be resumed");
        accept(new MetadataCommand.CreatePartitions("orders", 3, List.of()));

        accept(new LinkCommand.DeleteLink(ref("paris")));
        accept(create("paris", "there"));
        assertThat(refusal(late)).contains("changed or deleted concurrently");
    }

    @Test
    void aReversingLinkClosesItsTopicsAndDropsTheForkOffsetsOfAnEarlierFailover() {
        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(orders().id(), List.of(70L, 80L)), 9));
        MetadataImage failedOver = image;
        accept(reversing("rome"));
        assertThat(orders().configs()).containsEntry("follows", "there/t9");
        assertThat(link("paris").mirrors()).isEmpty();

        image = failedOver;
        accept(reversing("paris"));
        assertThat(link("paris").state()).isEqualTo(Link.State.REVERSING);
        assertThat(link("paris").mirror(orders().id()).orElseThrow().forkOffset(1))
                .hasValue(200);
    }

    @Test
    void anAdoptedTopicMayHaveOriginalsBelowTheStartOfItsSource() {
        UUID id = orders().id();
        assertThat(link("paris").mirror(id).orElseThrow().mayHaveOriginals(0, 0))
                .isFalse();
        accept(new LinkCommand.DeleteLink(ref("paris")));
        accept(create("paris", "there"));

        accept(FencedPlacement.complete(
                image, new LinkCommand.AddMirrorTopic(ref("paris"), topic(id, "orders"), "t1", List.of(40L, 0L))));

        MirrorTopic adopted = link("paris").mirror(id).orElseThrow();
        assertThat(adopted.mayHaveOriginals(0, 39)).isTrue();
        assertThat(adopted.mayHaveOriginals(0, 40)).isFalse();
        assertThat(adopted.mayHaveOriginals(1, 0)).isFalse();
    }

    @Test
    void aFailoverStoresTheStartOffsets() {
        UUID id = orders().id();
        accept(new LinkCommand.FailOverLink(ref("paris"), Map.of(), 9, Map.of(id, List.of(5L, -1L))));

        assertThat(link("paris").mirror(id).orElseThrow().sharedStarts()).containsExactly(5L, -1L);
    }

    @Test
    void aCheckpointStaysSmallAndSaysNothingOfLaterPartitions() {
        Map<UUID, Long> times = new HashMap<>(Map.of(orders().id(), 5L));
        for (long i = 0; i < 10_000; i++) {
            times.put(new UUID(7, i), 1_000 + i);
        }
        LinkCheckpoint checkpoint = LinkCheckpoint.of(image.index(), times, Map.of());
        assertThat(checkpoint.behind()).hasSize(LinkCheckpoint.MOST_TOPICS_BEHIND);
        assertThat(times.entrySet())
                .allMatch(time ->
                        checkpoint.behind().getOrDefault(time.getKey(), checkpoint.caughtUpMs()) <= time.getValue());

        assertThat(link("paris").caughtUpMs(orders().id())).isEmpty();
        accept(new LinkCommand.CheckpointLink(ref("paris"), checkpoint));
        accept(new LinkCommand.CheckpointLink(ref("paris"), LinkCheckpoint.NONE));
        assertThat(link("paris").caughtUpMs(orders().id())).hasValue(5);
        accept(new LinkCommand.UpdateMirrorTopic(ref("paris"), orders().id(), 3, Map.of(), List.of()));
        assertThat(link("paris").caughtUpMs(orders().id())).isEmpty();
    }

    @Test
    void theTextOfCommandsAndImagesHasNoPassword() {
        assertThat(create("rome", "there") + " " + image).contains("there").doesNotContain("hunter2");
    }

    @Test
    void afterAnyCommandsEachMirrorTopicExistsIsClosedAndHasOneLink() throws Exception {
        MetadataImage first = image;
        Seeds.run("commands of links", 20, random -> {
            MetadataImage now = first;
            RandomCommands others = new RandomCommands(random);
            for (long index = 10; index < 300; index++) {
                MetadataCommand command =
                        random.nextBoolean() ? new RandomLinkCommands(random).next(now) : others.next(now);
                if (MetadataRules.apply(now, command, index) instanceof Outcome.Changed changed) {
                    now = changed.image();
                    assertInvariants(now);
                }
            }
        });
    }

    private static void assertInvariants(MetadataImage image) {
        assertThat(image.links().all().stream().flatMap(link -> link.mirrors().keySet().stream()))
                .doesNotHaveDuplicates()
                .allMatch(image.topicNames()::containsKey);
        for (Link link : image.links().all().stream().filter(Link::ownsTopics).toList()) {
            link.mirrors()
                    .forEach((id, mirror) -> assertThat(
                                    image.topic(id).orElseThrow().configs())
                            .containsEntry("follows", link.source().follows(mirror.sourceTopicId())));
        }
    }

    private static Link.Definition definition(String cluster) {
        return new Link.Definition(
                new LinkSource(cluster, List.of("h:9092"), Map.of("sasl.jaas.config", "hunter2")),
                List.of(),
                Optional.empty());
    }

    private static LinkCommand.CreateLink create(String name, String cluster) {
        return new LinkCommand.CreateLink(UUID.randomUUID(), name, definition(cluster), 1);
    }

    private LinkCommand reversing(String name) {
        return new LinkCommand.CreateReversingLink(
                create(name, "there"), Map.of(orders().id(), new MirrorTopic("t9", 0, List.of(100L, 200L))));
    }

    private static MetadataCommand.CreateTopic topic(UUID id, String name) {
        return new MetadataCommand.CreateTopic(id, name, 2, 1, List.of(), Map.of());
    }

    private LinkCommand add(String link, UUID id, String name, String sourceTopicId) {
        return new LinkCommand.AddMirrorTopic(ref(link), topic(id, name), sourceTopicId);
    }

    private TopicInfo orders() {
        return image.topic("orders").orElseThrow();
    }

    private Link link(String name) {
        return image.links().named(name).orElseThrow();
    }

    private Link.Ref ref(String name) {
        return link(name).ref();
    }

    private void accept(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Changed.class);
        image = ((Outcome.Changed) outcome).image();
    }

    private String refusal(MetadataCommand command) {
        Outcome outcome = MetadataRules.apply(image, command, image.index() + 1);
        assertThat(outcome).isInstanceOf(Outcome.Refused.class);
        return ((Outcome.Refused) outcome).message();
    }
}
