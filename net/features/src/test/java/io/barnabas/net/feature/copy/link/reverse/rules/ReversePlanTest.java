package io.barnabas.net.feature.copy.link.reverse.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.common.kafkaclient.TopicIds;
import io.barnabas.net.feature.copy.link.reverse.rules.ReversePlan.PrimaryTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ReversePlanTest {

    private static final UUID LINK = new UUID(1, 2);
    private static final Link.Definition DEFINITION = new Link.Definition(
            new LinkSource("new", List.of("lyon:9092"), Map.of()), List.of("^(?!tmp)"), Optional.empty());

    private MetadataImage old = MetadataImage.EMPTY.withClusterId("old").withFeatureLevel(FeatureLevels.PREVIOUS);
    private final Map<String, PrimaryTopic> primary = new HashMap<>();
    private final List<LinkView.Topic> forked = new ArrayList<>();

    private UUID createOnOld(String name, int partitions, String follows) {
        old.topic(name).ifPresent(topic -> old = old.withoutTopic(topic));
        List<PartitionInfo> all = IntStream.range(0, partitions)
                .mapToObj(number -> new PartitionInfo(number, List.of(1), 1, 0))
                .toList();
        UUID id = UUID.randomUUID();
        old = old.withTopic(new TopicInfo(id, name, all, Map.of(Link.FOLLOWS, follows)));
        return id;
    }

    private UUID createOnPrimary(String name, int partitions, String follows) {
        UUID id = UUID.randomUUID();
        primary.put(name, new PrimaryTopic(TopicIds.toKafka(id), partitions, false, follows));
        return id;
    }

    /** Creates a topic whose first partition has the fork offset 7, and whose second one's is unknown. */
    private UUID mirrored(String name, int oldPartitions, String follows) {
        UUID id = createOnOld(name, oldPartitions, follows);
        forked.add(new LinkView.Topic(
                name,
                createOnPrimary(name, 2, ""),
                TopicIds.toKafka(id).toString(),
                2,
                List.of(7L, -1L),
                List.of(0),
                List.of(3L, -1L)));
        return id;
    }

    private LinkView link() {
        return new LinkView(
                LINK, "paris", LinkView.FAILED_OVER, 0, "old", List.of(), "", List.of(), null, 0, 0, forked);
    }

    private ReversePlan plan(String... overwritten) {
        return ReversePlan.of(old, DEFINITION, link(), primary, List.of(overwritten));
    }

    private Link apply(MetadataCommand command) {
        old = ((Outcome.Changed) MetadataRules.apply(old, command, 10)).image();
        return old.links().named("paris").orElseThrow();
    }

    private Link begin() {
        return apply(new LinkCommand.CreateReversingLink(
                new LinkCommand.CreateLink(ReversePlan.reversingId(LINK), "paris", DEFINITION, 0), plan().topics()));
    }

    @Test
    void onlyOriginalsAreClosedAndTopicsOfOneSideAreNamed() {
        UUID orders = mirrored("orders", 2, "");
        UUID drained = mirrored("drained", 1, "new/drained:1");
        mirrored("deleted-there", 2, "");
        primary.remove("deleted-there");
        forked.removeLast();
        createOnOld("late-here", 1, "");
        createOnPrimary("late-there", 1, "");
        createOnOld("tmp", 1, "");
        createOnPrimary("tmp", 1, "");
        createOnOld("lost.orders", 1, "lost:orders");
        createOnPrimary("lost.orders", 1, "lost:orders");

        assertThat(plan().refusals()).isEmpty();
        assertThat(plan().topics()).containsOnlyKeys(orders, drained);
        assertThat(plan().notes())
                .satisfiesExactly(
                        note -> assertThat(note)
                                .contains("These topics exist only on the new primary")
                                .endsWith(": late-there."),
                        note -> assertThat(note).contains("left unchanged").endsWith(": deleted-there, late-here."));
    }

    @Test
    void aTopicThatIsHiddenFromTheLinksUserIsNotTakenForDeleted() {
        mirrored("orders", 2, "");
        mirrored("hidden", 2, "");
        mirrored("tmp-hidden", 2, "");
        primary.keySet().retainAll(List.of("orders"));

        assertThat(plan().refusals()).singleElement().asString().contains("cannot see hidden on the new primary");
    }

    @Test
    void anotherTopicOfTheSameNameIsReplacedOnlyOnRequestAndWithoutAForkOffset() {
        mirrored("again-here", 2, "");
        UUID again = createOnOld("again-here", 2, "");
        mirrored("again-there", 2, "");
        createOnPrimary("again-there", 2, "");
        createOnOld("both", 1, "");
        createOnPrimary("both", 1, "");

        assertThat(plan().topics()).isEmpty();
        assertThat(plan().refusals())
                .satisfiesExactly(
                        one -> assertThat(one).contains("created again on the old cluster", "--overwrite again-here"),
                        one -> assertThat(one).contains("created again on the new primary"),
                        one -> assertThat(one).contains("'both' exists on both clusters"));
        ReversePlan overwriting = plan("again-here", "again-there", "both");
        assertThat(overwriting.refusals()).isEmpty();
        assertThat(overwriting.topics()).hasSize(3);
        assertThat(overwriting.topics().get(again).forkOffsets()).isEmpty();
        assertThat(plan("again-here", "again-there", "both", "bth").refusals())
                .singleElement()
                .asString()
                .contains("--overwrite bth");
    }

    @Test
    void morePartitionsAndCopiesOfOtherClustersAreRefusedEvenOnRequest() {
        mirrored("grown", 3, "");
        mirrored("other", 2, "newer/topic");

        assertThat(plan("grown", "other").refusals())
                .satisfiesExactly(
                        one -> assertThat(one).contains("3 partitions on the old cluster and 2"),
                        one -> assertThat(one).contains("a copy of a different topic"));
    }

    @Test
    void theClusterMustBeTheOldSource() {
        assertThat(ReversePlan.linkError(old, link()).orElseThrow()).contains("no fork offsets");
        mirrored("orders", 2, "");

        assertThat(ReversePlan.linkError(old, link())).isEmpty();
        assertThat(ReversePlan.linkError(old.withClusterId("third"), link()).orElseThrow())
                .contains("this is cluster third", "has mirrored cluster old");
    }

    @Test
    void aRepeatedCommandFindsItsLinkButNeverTruncatesALaterPrimary() {
        mirrored("orders", 2, "");
        assertThat(ReversePlan.begun(old, link())).isEmpty();

        Link active = apply(new LinkCommand.FinishReverse(begin().ref(), 1));
        assertThat(active.state()).isEqualTo(Link.State.ACTIVE);
        assertThat(ReversePlan.begun(old, link())).contains(active);
        assertThat(MetadataRules.apply(old, new LinkCommand.ForgetForkOffsets(active.ref()), 11))
                .isInstanceOf(Outcome.Refused.class);

        Link failedOver = apply(new LinkCommand.FailOverLink(active.ref(), Map.of(), 2));
        assertThat(ReversePlan.begun(old, link())).isEmpty();
        assertThat(ReversePlan.linkError(old, link()).orElseThrow()).contains("is now the primary");
        assertThat(MetadataRules.apply(old, new LinkCommand.FinishReverse(failedOver.ref(), 3), 11))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(apply(new LinkCommand.ForgetForkOffsets(failedOver.ref())).mirrors())
                .isEmpty();
    }

    @Test
    void aReverseWhoseLinkWasDeletedContinuesWithATopicThatItHasReplaced() {
        mirrored("orders", 2, "");
        UUID replaced = createOnOld("orders", 2, "new/" + primary.get("orders").id());

        assertThat(plan().topics()).containsOnlyKeys(replaced);
    }

    @Test
    void aDivergenceIsStoredWithTheForkOffsetFromLevel9() throws Exception {
        old = old.withFeatureLevel(9);
        mirrored("orders", 2, "");
        Link link = begin();

        assertThat(ReversePlan.forks(old, link, primary, Map.of()))
                .containsEntry(new TopicPartition("orders", 0), new Fork(7, false, true, 10))
                .containsEntry(new TopicPartition("orders", 1), new Fork(0, false, false, 10));
    }

    @Test
    void originalsEndWhereTheNewPrimaryBeganAtTheFailover() {
        UUID orders = mirrored("orders", 2, "");
        MirrorTopic mirror = begin().mirror(orders).orElseThrow();

        assertThat(mirror.mayHaveOriginals(0, 2)).isTrue();
        assertThat(mirror.mayHaveOriginals(0, 3)).isFalse();
    }

    @Test
    void anUnknownForkOffsetIsZeroAndATopicThatThePrimaryReplacesStopsTheReverse() throws Exception {
        mirrored("orders", 2, "");
        Link link = begin();

        assertThat(ReversePlan.forks(old, link, primary, Map.of()))
                .isEqualTo(Map.of(
                        new TopicPartition("orders", 0),
                        new Fork(7, false, true, 10),
                        new TopicPartition("orders", 1),
                        new Fork(0, false, false, 10)));
        primary.put("orders", new PrimaryTopic(Uuid.randomUuid(), 2, false, ""));
        assertThatThrownBy(() -> ReversePlan.forks(old, link, primary, Map.of()))
                .hasMessageContaining("has deleted topic 'orders'");
    }

    @Test
    void aTopicThatTheLinkWouldNotMirrorIsNotClosed() {
        UUID orders = mirrored("orders", 2, "");
        mirrored("__remote_log_metadata", 2, "");

        assertThat(plan().topics()).containsOnlyKeys(orders);
    }
}
