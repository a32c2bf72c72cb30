package io.barnabas.net.feature.delay.rules;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The intents whose outcome has not been read yet, in one queue for each target partition. An intent is delivered only when the
 * outcome of the one before it is committed. That keeps the order, and leaves a new leader in doubt about the first one only.
 */
final class OpenIntents {

    private final Map<Integer, List<Note.Intent>> queues = new TreeMap<>();

    /** The intents whose outcome this leader has committed. An open transaction can keep it from reading the outcome back. */
    private final Set<Note.Writer> completed = new HashSet<>();

    void add(Note.Intent intent) {
        queues.computeIfAbsent(intent.writer().partition(), _ -> new ArrayList<>())
                .add(intent);
    }

    /** Removes the intent of a writer and returns it; empty when it is not open. */
    Optional<Note.Intent> remove(Note.Writer writer) {
        Optional<Note.Intent> intent = from(writer).findFirst();
        List<Note.Intent> queue = of(writer.partition());
        if (intent.isPresent() && queue.remove(intent.get()) && queue.isEmpty()) {
            queues.remove(writer.partition());
        }
        completed.remove(writer);
        return intent;
    }

    /** Notes that the outcome of an intent is committed. */
    void complete(Note.Writer writer) {
        if (from(writer).findAny().isPresent()) {
            completed.add(writer);
        }
    }

    /** Returns the intent that each partition has to deliver now. */
    Stream<Note.Intent> current() {
        return queues.values().stream()
                .flatMap(queue -> queue.stream()
                        .filter(intent -> !completed.contains(intent.writer()))
                        .limit(1));
    }

    /** Returns the number of records in the intents that are not completed. */
    int remainingRecords() {
        return all().stream()
                .filter(intent -> !completed.contains(intent.writer()))
                .mapToInt(intent -> intent.ids().size())
                .sum();
    }

    /** Returns the intent that is queued directly behind that of a writer. */
    Optional<Note.Intent> after(Note.Writer writer) {
        return from(writer).skip(1).findFirst();
    }

    private Stream<Note.Intent> from(Note.Writer writer) {
        return of(writer.partition()).stream()
                .dropWhile(intent -> !intent.writer().equals(writer));
    }

    List<Note.Intent> of(int partition) {
        return queues.getOrDefault(partition, List.of());
    }

    List<Note.Intent> all() {
        return queues.values().stream().flatMap(List::stream).toList();
    }
}
