import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Schedules a record in an aborted transaction, and one in a committed transaction. Arguments: SERVERS DUE_MILLISECONDS. */
public final class Schedule {

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "transactional.id", "reminders");
        Instant due = Instant.ofEpochMilli(Long.parseLong(arguments[1]));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(reminder("aborted", due)).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(reminder("committed", due));
            producer.commitTransaction();
        }
    }

    private static ProducerRecord<String, String> reminder(String value, Instant due) {
        ProducerRecord<String, String> record = new ProducerRecord<>("later.reminders", "java", value);
        record.headers().add("barnabas.deliver.at", due.toString().getBytes(UTF_8));
        record.headers().add("from", "java".getBytes(UTF_8));
        return record;
    }
}
