import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The clients of ConsumerLagPagesIT, which run on a machine of its site. The arguments are a behaviour and a client id. */
public class Billing {

    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 3;

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", "node1:9092", "client.id", arguments[1]));
        switch (arguments[0]) {
            case "produce" -> produce(settings);
            case "transaction" -> openTransaction(settings, arguments[1]);
            default -> consume(settings, arguments[0]);
        }
    }

    private static void produce(Map<String, Object> settings) throws InterruptedException {
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        for (int count = 0; ; count++) {
            producer.send(new ProducerRecord<>(TOPIC, count % PARTITIONS, null, "order " + count));
            Thread.sleep(20);
        }
    }

    private static void openTransaction(Map<String, Object> settings, String id) throws Exception {
        settings.putAll(Map.of("transactional.id", id, "transaction.timeout.ms", 900_000));
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC, 0, null, "never committed")).get();
        System.out.println("the transaction is open");
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void consume(Map<String, Object> settings, String behaviour) throws InterruptedException {
        settings.putAll(Map.of(
                "group.id",
                "billing",
                "enable.auto.commit",
                false,
                "isolation.level",
                "read_committed",
                "heartbeat.interval.ms",
                500,
                "session.timeout.ms",
                6_000,
                "max.poll.records",
                behaviour.equals("slow") ? 5 : 500));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> leave(consumer, main)));
        try (consumer) {
            consumer.subscribe(List.of(TOPIC));
            while (true) {
                boolean hasRecords = !consumer.poll(Duration.ofMillis(200)).isEmpty();
                if (hasRecords && behaviour.equals("hang")) {
                    System.out.println("the consumer hangs");
                    Thread.sleep(Long.MAX_VALUE);
                }
                commit(consumer, behaviour.equals("stuck"));
                if (behaviour.equals("slow")) {
                    Thread.sleep(1_500);
                }
            }
        }
    }

    private static void commit(KafkaConsumer<String, String> consumer, boolean skipsFirstPartition) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition partition : consumer.assignment()) {
            if (!skipsFirstPartition || partition.partition() != 0) {
                offsets.put(partition, new OffsetAndMetadata(consumer.position(partition)));
            }
        }
        try {
            consumer.commitSync(offsets);
        } catch (RebalanceInProgressException e) {
            // The next poll joins the group again.
        }
    }

    /** Lets the consumer leave its group, so that the next one need not wait for its session to expire. */
    private static void leave(KafkaConsumer<String, String> consumer, Thread main) {
        consumer.wakeup();
        try {
            main.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
