package io.barnabas.net.find;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.api.Caller;
import io.barnabas.net.find.rules.FindRequest;
import io.barnabas.net.find.rules.Findings;
import io.barnabas.net.find.rules.KeyFormat;
import io.barnabas.net.kafka.testing.FakeBroker;
import io.barnabas.net.schema.SchemaRegistry;
import io.barnabas.net.security.quota.ClientQuotas;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.message.DescribeProducersRequestData;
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

        assertThat(ask(null).findings().partitions())
                .extracting(Findings.Partition::partition)
                .containsExactly(0, 1);
    }

    @Test
    void aTopicIsMissingOnlyIfTheQuorumConfirmsIt() throws Exception {
        broker.quorum().applyElsewhere(new MetadataCommand.DeleteTopic(orders));
        assertThat(ask(null).status()).isEqualTo(404);

        broker.quorum().available(false);
        assertThat(ask(null).status()).isEqualTo(503);
    }

    @Test
    void aLeaderDoesNotSearchAnotherTopicOfTheSameName() throws Exception {
        assertThat(ask(new FindMessages.LeaderPart(List.of(), null, UUID.randomUUID()))
                        .status())
                .isEqualTo(503);
        assertThat(ask(new FindMessages.LeaderPart(List.of(), null, null)).status())
                .as("asked by an earlier release")
                .isEqualTo(200);
    }

    private FindMessages.Answer ask(FindMessages.LeaderPart part) throws Exception {
        DecompressionBudget budget = DecompressionBudget.alone();
        FindRequests requests = new FindRequests(broker, new SchemaRegistry(broker, budget), budget, ClientQuotas.NONE);
        FindRequest request =
                new FindRequest("orders", "anna", KeyFormat.TEXT, new FindRequest.Options(1, 30_000, null, false));
        var message = (DescribeProducersRequestData) FindMessages.request(new FindMessages.Question(request, part));
        try (Caller caller = new Caller()) {
            return FindMessages.answerIn(caller.call(requests.before(null), FindMessages.VERSION, message))
                    .orElseThrow();
        }
    }
}
