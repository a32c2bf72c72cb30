package io.barnabas.net.feature.find;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.metadata.rules.LinkCommand;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.metadata.rules.image.MirrorTopic;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.find.FindQuestion;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.NoPeers;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.feature.schema.SchemaRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches on a node whose metadata is behind. */
class FindRequestsTest {
    private FakeBroker broker;
    private UUID orders;

    @BeforeEach
    void create(@TempDir Path directory) {
        broker = new FakeBroker(directory);
        orders = broker.createTopic("orders", 1).id();
    }

    @Test
    void aPartitionThatTheNodeHasNotSeenIsPartOfTheAnswer() throws Exception {
        broker.quorum()
                .applyElsewhere(new MetadataCommand.CreatePartitions("orders", 2, List.of(List.of(FakeBroker.ID))));

        assertThat(ask(null).partitions())
                .extracting(Findings.Partition::partition)
                .containsExactly(0, 1);
    }

    @Test
    void aTopicIsMissingOnlyIfTheQuorumConfirmsIt() throws Exception {
        broker.quorum().applyElsewhere(new MetadataCommand.DeleteTopic(orders));
        assertThat(status(null)).isEqualTo(404);

        broker.quorum().available(false);
        assertThat(status(null)).isEqualTo(503);
    }

    @Test
    void aLeaderDoesNotSearchAnotherTopicOfTheSameName() throws Exception {
        assertThat(status(new FindQuestion.LeaderPart(List.of(), null, UUID.randomUUID())))
                .isEqualTo(503);
        assertThat(status(new FindQuestion.LeaderPart(List.of(), null, null)))
                .as("asked by an earlier release")
                .isEqualTo(200);
    }

    @Test
    void anAnswerIsIncompleteWithoutAQuorumAlthoughAllLeadersRespond() throws Exception {
        ApiMessage ofLeader = AdminApis.FIND.withAnswer(
                AdminApis.FIND.emptyResponse(), ask(new FindQuestion.LeaderPart(List.of(), null, orders)));
        broker.peers(new NoPeers() {
            @Override
            public CompletableFuture<ApiMessage> ask(
                    NodeInfo node, ForwardedUser user, short version, ApiMessage request, Duration timeout) {
                return CompletableFuture.completedFuture(ofLeader);
            }
        });
        assertThat(ask(null).omissions()).isEmpty();

        broker.quorum().available(false);

        Findings findings = ask(null);
        assertThat(findings.mayLackNewer()).isTrue();
        assertThat(findings.omissions().getFirst().inWords()).contains("quorum does not respond");
    }

    @Test
    void aSearchIsRefusedWhileTheLinkIsReversing() throws Exception {
        broker.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        var definition = new Link.Definition(
                new LinkSource("new", List.of("lyon:9092"), Map.of()), List.of("orders"), Optional.empty());
        broker.quorum()
                .apply(new LinkCommand.CreateReversingLink(
                        new LinkCommand.CreateLink(UUID.randomUUID(), "paris", definition, 0),
                        Map.of(orders, new MirrorTopic("source", 0, List.of(0L)))));

        assertThat(status(null)).isEqualTo(503);
        assertThatThrownBy(() -> ask(null)).hasMessageContaining("is being reversed");

        broker.quorum()
                .apply(new LinkCommand.FinishReverse(
                        broker.quorum()
                                .image()
                                .links()
                                .named("paris")
                                .orElseThrow()
                                .ref(),
                        1));
        assertThat(status(null)).isEqualTo(200);
    }

    private int status(FindQuestion.LeaderPart part) throws Exception {
        try {
            ask(part);
            return 200;
        } catch (AdminException e) {
            return e.status();
        }
    }

    private Findings ask(FindQuestion.LeaderPart part) throws Exception {
        DecompressionBudget budget = DecompressionBudget.alone();
        FindRequests requests = new FindRequests(
                broker,
                broker.quorum(),
                broker.partitions(),
                new SchemaRegistry(broker, broker.quorum(), broker.budget()),
                budget,
                ClientQuotas.NONE);
        FindRequest request =
                new FindRequest("orders", "anna", KeyFormat.TEXT, new FindRequest.Options(1, 30_000, null, false));
        try (Caller caller = new Caller()) {
            return AdminApis.FIND.answerIn(caller.call(
                    (context, _) -> CompletableFuture.completedFuture(new FindQuestion(request, part))
                            .thenCompose(question -> requests.handle(context, question))
                            .handle((findings, failure) -> failure == null
                                    ? AdminApis.FIND.withAnswer(AdminApis.FIND.emptyResponse(), findings)
                                    : AdminApis.FIND.withRefusal(
                                            AdminApis.FIND.emptyResponse(),
                                            (AdminException) failure.getCause(),
                                            new DescribeProducersRequestData())),
                    0,
                    new DescribeProducersRequestData()));
        }
    }
}
