package io.barnabas.chaos.run.everything;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.cluster.Endpoint;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.LogRecords;
import io.barnabas.chaos.rules.checkpoint.KeysInOrder;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.load.ClientProfile;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.facts.OrderedWorker;
import io.barnabas.cli.local.NodeProgram;
import io.barnabas.testkit.BarnabasCluster;
import io.barnabas.testkit.ClusterExtension;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("cluster")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class OrderedWorkerTest {

    @RegisterExtension
    static final ClusterExtension NODE =
            new ClusterExtension(BarnabasCluster.builder().fallbackCommand(NodeProgram.fromClassPath()));

    @ParameterizedTest
    @CsvSource({"key,true", "none,false"})
    void theCheckerPassesOnlyWithTheSetting(String order, boolean passes) throws Exception {
        PlanTopic topic = new PlanTopic(order, 1, OptionalInt.empty(), OptionalInt.empty(), Set.of());
        Endpoint endpoint = Endpoint.plaintext(NODE.cluster().bootstrapServers());
        try (Admin admin = Admin.create(endpoint.settings(Map.of()));
                var producer = new KafkaProducer<>(
                        endpoint.settings(Map.of()), new StringSerializer(), new StringSerializer())) {
            Topics.creates(new NewTopic(order, 1, (short) 1), admin);
            Topics.set(
                    admin,
                    ConfigResource.Type.GROUP,
                    topic.queue(),
                    Map.of("share.order", order, "share.auto.offset.reset", "earliest"));
            for (int i = 0; i < 12; i++) {
                producer.send(new ProducerRecord<>(order, "k" + i % 4, "")).get();
            }
        }
        PlanLedger ledger = new PlanLedger(new Recorder(System::nanoTime));
        try (OrderedWorker worker = new OrderedWorker(topic, new KafkaClients(endpoint, ClientProfile.PLAN), ledger)) {
            while (ledger.facts().all(Fact.Held.class).size() < 12) {
                worker.step();
            }
        }

        KeysInOrder checker = new KeysInOrder();
        checker.check(ledger.facts());
        Judgement judgement = checker.judge(new LogRecords());

        assertThat(judgement.checked()).isPositive();
        assertThat(judgement.passed()).isEqualTo(passes);
    }
}
