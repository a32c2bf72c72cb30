package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.load.Recorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.jspecify.annotations.Nullable;

/** Records facts, keeps them for the run's own use, and recognizes the records that were sent. For any thread. */
public class FactRecorder {

    /** The output of an application has the key of its input, with this prefix. */
    public static final String OUTPUT = "copy-";

    /** Users' keys begin with such characters, to which shells and parsers give a meaning. */
    private static final List<String> KEY_PREFIXES = List.of("", "-", "--", "@", "@@", "#", "%", "^");

    private record Fingerprint(@Nullable String key, long checksum) {

        static Fingerprint of(@Nullable String key, byte @Nullable [] value) {
            if (value == null) {
                return new Fingerprint(key, -1);
            }
            CRC32C checksum = new CRC32C();
            checksum.update(value);
            return new Fingerprint(key, checksum.getValue());
        }
    }

    private final Recorder recorder;
    private final Facts facts = new Facts();
    private final Map<Fingerprint, Long> numbers = new ConcurrentHashMap<>();
    private final Map<String, Long> progressMs = new ConcurrentHashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private final long beginNs = System.nanoTime();

    public FactRecorder(Recorder recorder) {
        this.recorder = recorder;
    }

    public Recorder recorder() {
        return recorder;
    }

    public Facts facts() {
        return facts;
    }

    public long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
    }

    /** Returns a number for a record, a key or a producer, which is higher than all earlier ones. */
    public long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    /** Returns the key of the record with this number, which no other record has. */
    public static String key(long number) {
        return KEY_PREFIXES.get((int) (number % KEY_PREFIXES.size())) + "r" + number;
    }

    /** Returns the record with this key, unless it is a row. */
    public Optional<Write> writeOf(String key) {
        return facts.write(Long.parseLong(key.substring(key.lastIndexOf('r') + 1)));
    }

    /** Notes that a request of a client has succeeded. */
    public void noteProgress(String client, long sentMs) {
        progressMs.put(client, sentMs);
    }

    /** Returns the time at which a client has sent its last successful request, or -1. */
    public long progressMs(String client) {
        return progressMs.getOrDefault(client, -1L);
    }

    public synchronized void note(Fact fact) {
        recorder.note(fact);
        facts.add(fact);
    }

    /** Records what a member of a group has polled. */
    public void received(String group, ConsumerRecords<String, byte[]> records) {
        if (!records.isEmpty()) {
            List<Long> received = new ArrayList<>();
            records.forEach(record -> received.add(numberOf(record)));
            note(new Fact.Received(group, received));
        }
    }

    void sending(Write write, byte @Nullable [] value) {
        numbers.put(Fingerprint.of(write.key(), value), write.number());
        numbers.putIfAbsent(Fingerprint.of(OUTPUT + write.key(), new byte[0]), -write.number());
        note(write);
    }

    /** Records and returns a new state of a record. */
    public synchronized Write update(long number, UnaryOperator<Write> change) {
        Write changed = change.apply(facts.write(number).orElseThrow());
        note(changed);
        return changed;
    }

    /** Returns the number of a record, or 0 if nobody has sent this key with this value. */
    long numberOf(ConsumerRecord<String, byte[]> record) {
        return numberOf(record.key(), record.value());
    }

    /** As {@link #numberOf(ConsumerRecord)}. */
    public long numberOf(@Nullable String key, byte @Nullable [] value) {
        return numbers.getOrDefault(Fingerprint.of(key, value), 0L);
    }
}
