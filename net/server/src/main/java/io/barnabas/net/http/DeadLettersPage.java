package io.barnabas.net.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.client.BytesText;
import io.barnabas.net.http.DeadLetterQueue.Letter;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.schema.SchemaRegistry;
import io.barnabas.net.schema.format.RecordDecoder;
import io.barnabas.net.security.access.AccessControl;
import io.barnabas.net.share.ShareSettings;
import io.barnabas.net.share.rules.LetterNotes;
import io.barnabas.net.topic.LoggedRecords;
import io.barnabas.net.topic.PartitionReader;
import io.barnabas.net.topic.RecordWriter;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Shows a share group's dead letter queue as JSON; {@code POST} sends its records back to the partitions that they come
 * from.
 */
final class DeadLettersPage implements Page {

    static final String PATH = "/api/v1/dead-letters";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int BATCH = 500;
    private static final int EXCERPT = 1_000;

    private final Broker broker;
    private final AccessControl control;
    private final SchemaRegistry schemas;

    DeadLettersPage(Broker broker, AccessControl control, SchemaRegistry schemas) {
        this.broker = broker;
        this.control = control;
        this.schemas = schemas;
    }

    @Override
    public Reply answer(PageRequest visit) throws RefusedException, IOException, InterruptedException {
        String group =
                visit.query("group").orElseThrow(() -> new RefusedException(400, "specify a group: ?group=NAME"));
        String text = visit.query("contains").orElse("");
        Optional<String> name = ShareSettings.of(broker, group).deadLetters();
        Optional<TopicInfo> topic = name.flatMap(broker.quorum().image()::topic);
        if (topic.isEmpty()) {
            return json(name, List.of());
        }
        requireReader(visit, name.get());
        DeadLetterQueue box = new DeadLetterQueue(broker, visit, group, topic.get());
        RecordDecoder decoder =
                new ReadableSchemas(schemas, control.of(visit.principal(), visit.remote()), false).decoder();
        if (visit.method().equals(HttpMethod.POST)) {
            return sendHome(visit, box, letter -> letter.contains(text, decoder));
        }
        long limit = visit.number("limit", 100);
        List<Map<String, Object>> shown = new ArrayList<>();
        box.read(letter -> {
            if (letter.contains(text, decoder)) {
                shown.add(shown(letter, decoder));
            }
            return shown.size() < limit;
        });
        return json(name, shown);
    }

    private static Reply json(Optional<String> topic, List<Map<String, Object>> letters) throws IOException {
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("topic", topic.orElse(null));
        answer.put("letters", letters);
        return Reply.json(JSON.writeValueAsString(answer));
    }

    private static Map<String, Object> shown(Letter letter, RecordDecoder decoder) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("topic", letter.notes().source().topic());
        shown.put("partition", letter.notes().source().partition());
        shown.put("offset", letter.notes().offset());
        shown.put("deliveries", letter.notes().deliveries());
        shown.put("reason", letter.notes().reason());
        shown.put(
                "key",
                excerpt(
                        letter.record().hasKey()
                                ? BytesText.ofKey(Utils.toArray(letter.record().key()))
                                : null));
        shown.put(
                "value",
                excerpt(
                        letter.record().hasValue()
                                ? BytesText.of(Utils.toArray(letter.record().value()))
                                : null));
        ReadableSchemas.show(letter.decoded(decoder), EXCERPT, shown);
        return shown;
    }

    private static @Nullable String excerpt(@Nullable String text) {
        return text == null || text.length() <= EXCERPT ? text : text.substring(0, EXCERPT) + "...";
    }

    private Reply sendHome(PageRequest visit, DeadLetterQueue box, Predicate<Letter> wanted)
            throws RefusedException, IOException, InterruptedException {
        // No record may be sent if its offset cannot be committed.
        box.sent(List.of());
        int sent = 0;
        Set<Map.Entry<Integer, Long>> gone = new HashSet<>();
        while (true) {
            List<Letter> letters = new ArrayList<>();
            box.read(letter -> {
                if (wanted.test(letter) && !gone.contains(letter.place())) {
                    letters.add(letter);
                }
                return letters.size() < BATCH;
            });
            if (letters.isEmpty()) {
                return Reply.json("{\"sent\":" + sent + ",\"gone\":" + gone.size() + "}");
            }
            Map<TopicPartition, Map<Letter, SimpleRecord>> bySource = new LinkedHashMap<>();
            for (Letter letter : letters) {
                Optional<Record> record = record(visit, letter);
                if (record.isEmpty()) {
                    gone.add(letter.place());
                } else {
                    bySource.computeIfAbsent(letter.notes().source(), source -> new LinkedHashMap<>())
                            .put(letter, copy(record.get()));
                }
            }
            for (Map.Entry<TopicPartition, Map<Letter, SimpleRecord>> source : bySource.entrySet()) {
                MemoryRecords batch = MemoryRecords.withRecords(
                        Compression.NONE, source.getValue().values().toArray(SimpleRecord[]::new));
                Questions.await(new RecordWriter(broker)
                        .write(
                                Optional.of(Questions.visitor(visit)),
                                home(source.getKey()).orElseThrow(),
                                source.getKey().partition(),
                                batch));
                box.sent(List.copyOf(source.getValue().keySet()));
                sent += source.getValue().size();
            }
        }
    }

    private static SimpleRecord copy(Record record) {
        return new SimpleRecord(
                System.currentTimeMillis(),
                record.key(),
                record.value(),
                LetterNotes.without(List.of(record.headers())).toArray(Header[]::new));
    }

    /** Returns the topic that a letter comes from, if it still exists and has that partition. */
    private Optional<TopicInfo> home(TopicPartition source) {
        return broker.quorum()
                .image()
                .topic(source.topic())
                .filter(topic -> source.partition() < topic.partitions().size());
    }

    /** Returns the letter's own record, or the original one that it refers to, as long as that exists. */
    private Optional<Record> record(PageRequest visit, Letter letter) throws RefusedException, IOException {
        TopicPartition source = letter.notes().source();
        Optional<TopicInfo> home = home(source);
        if (home.isEmpty() || letter.isWhole()) {
            return home.map(topic -> letter.record());
        }
        requireReader(visit, source.topic());
        long offset = letter.notes().offset();
        PartitionReader reader = PartitionReader.of(broker, home.get(), source.partition());
        return LoggedRecords.in(reader.read(offset, 1).bytes(), offset).stream()
                .findFirst()
                .filter(record -> record.offset() == offset);
    }

    private void requireReader(PageRequest visit, String topic) throws RefusedException {
        if (!control.of(visit.principal(), visit.remote()).allowsTopic(Operation.READ, topic)) {
            throw new RefusedException(403, visit.principal() + " may not read topic '" + topic + "'");
        }
    }
}
