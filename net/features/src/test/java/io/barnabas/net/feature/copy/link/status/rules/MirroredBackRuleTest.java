package io.barnabas.net.feature.copy.link.status.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkCheckpoint;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkStatus;
import io.barnabas.net.common.config.Follows;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirroredBackRuleTest {

    private static final UUID ID = new UUID(1, 2);

    /** The partition has three replicas, and ended at offset 120 before it was emptied. */
    @ParameterizedTest
    @CsvSource(useHeadersInDisplayName = true, textBlock = """
            fork, end, sourceEnd, lagMs, inSync, isDiverged, isConfirmed
             100, 120,       500,      ,      2,      false, true
             100, 100,       100,      ,      3,      false, true
             100, 105,       110,     7,      3,      false, true
             100, 100,       500,      ,      3,      false, false
              -1,   0,       500,      ,      3,      false, false
             100,  50,        50,     0,      3,      false, false
             100, 120,          ,     7,      3,      false, false
             100,    ,          ,     7,      3,      false, false
             100, 120,       120,     0,      1,      false, false
             100, 120,       120,     0,      3,       true, false
            """)
    void confirmsOnlyRecordsThatAreBackAndReplicated(
            long fork, Long end, Long sourceEnd, Long lagMs, int inSync, boolean isDiverged, boolean isConfirmed) {
        MetadataImage image = MetadataImage.EMPTY.withTopic(
                new TopicInfo(ID, "t", List.of(new PartitionInfo(0, List.of(1, 2, 3), 1, 0)), Map.of()));
        for (int node = 1; node <= inSync; node++) {
            image = image.withNode(new NodeInfo(node, ID, 0, List.of(), "", "", Optional.empty(), ID, true, false));
        }
        MirrorTopic mirror = new MirrorTopic("", 0, List.of(fork))
                .withRemoved(Optional.of(new RemovedRecords(List.of(ID), List.of(120L))));
        Link.Definition definition =
                new Link.Definition(new LinkSource("c", List.of(), Map.of()), List.of(), Optional.empty());
        Link link = new Link(
                ID,
                "dr",
                0,
                definition,
                Link.State.ACTIVE,
                0,
                Map.of(ID, mirror),
                LinkCheckpoint.NONE,
                Set.of(),
                List.of());
        LinkStatus.Partition partition = new LinkStatus.Partition(0, 1, end, sourceEnd, lagMs, null, null, null);
        LinkStatus status = new LinkStatus(
                "dr",
                LinkStatus.State.ACTIVE,
                0,
                "",
                LinkStatus.Condition.BEHIND,
                null,
                null,
                null,
                Map.of(),
                List.of(new LinkStatus.Problem(LinkProblem.Kind.DIVERGED, "", "", List.of(isDiverged ? "t:0" : "u:0"))),
                List.of(new LinkStatus.Topic("t", null, null, List.of(partition))));

        assertThat(MirroredBackRule.topics(image, link, status).contains(ID)).isEqualTo(isConfirmed);

        PartitionInfo saved = new PartitionInfo(0, List.of(1), 1, 0);
        PartitionInfo recovered = new PartitionInfo(
                0,
                List.of(1),
                1,
                0,
                saved.members(),
                Optional.empty(),
                Optional.of(new PartitionInfo.Recovery(1, 0, List.of())),
                Optional.empty(),
                List.of());
        for (PartitionInfo lost : List.of(saved, recovered, new PartitionInfo(0, List.of(1, 4, 5), 1, 0))) {
            MetadataImage withLost = image.withTopic(new TopicInfo(
                    new UUID(3, 4), "lost.t", List.of(lost), Map.of("follows", new Follows.Lost("t").toString())));
            assertThat(MirroredBackRule.topics(withLost, link, status).contains(ID))
                    .as(lost.toString())
                    .isEqualTo(isConfirmed && lost.equals(saved));
        }
    }
}
