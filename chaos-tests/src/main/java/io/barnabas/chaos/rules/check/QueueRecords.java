package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The periods in which members of share groups held records. All checkers of queues share this state. */
final class QueueRecords {

    /** A record, as a share group sees it. */
    record Item(String group, TopicPartition partition, long offset) {

        Place place() {
            return Place.of(partition, offset);
        }

        @Override
        public String toString() {
            return "offset " + offset + " of " + partition + " for group " + group;
        }
    }

    /** A partition, as a share group sees it. */
    record Queue(String group, TopicPartition partition) {}

    /** One delivery of a record to a member. */
    static final class Holding {
        private final int client;
        private final int deliveries;
        private final long askedNs;
        private final long takenNs;
        private Optional<Event.Invocation> finishing = Optional.empty();
        private boolean accepts;
        private boolean refused;
        private long finishedNs = Long.MAX_VALUE;

        private Holding(Operation taking, int deliveries) {
            this.client = taking.client();
            this.deliveries = deliveries;
            this.askedNs = taking.invocation().timeNs();
            this.takenNs = taking.completion().timeNs();
        }

        int client() {
            return client;
        }

        int deliveries() {
            return deliveries;
        }

        /** Returns the time of the request, before which the member did not hold the record. */
        long askedNs() {
            return askedNs;
        }

        /** Returns the time from which the member certainly held the record, if {@link #isFinished}. */
        long takenNs() {
            return takenNs;
        }

        /** Returns the time until which the member certainly held the record, if {@link #isFinished}. */
        long finishingNs() {
            return finishing.orElseThrow().timeNs();
        }

        /** Returns the time after which the member no longer held the record. */
        long finishedNs() {
            return finishedNs;
        }

        /** Returns whether the cluster has confirmed that the member accepted or released the record. */
        boolean isFinished() {
            return finishedNs != Long.MAX_VALUE;
        }

        /** Returns whether the member has accepted the record, and the cluster has not refused that. */
        boolean isAccepted() {
            return finishing.isPresent() && accepts && !refused;
        }
    }

    private final Map<Item, List<Holding>> holdings = new LinkedHashMap<>();
    private final Set<Queue> queues = new HashSet<>();
    private final Set<Item> implicitlyAccepted = new HashSet<>();

    void taken(Operation operation, Call.Take take, Answer.Taken taken) {
        queues.add(new Queue(take.group(), take.partition()));
        for (int i = 0; i < taken.records().size(); i++) {
            Item item = new Item(take.group(), take.partition(), taken.records().offset(i));
            if (taken.deliveries().isEmpty()) {
                implicitlyAccepted.add(item);
            } else {
                holdings.computeIfAbsent(item, _ -> new ArrayList<>())
                        .add(new Holding(operation, taken.deliveries().get(i)));
            }
        }
    }

    boolean isAccepted(Item item) {
        return implicitlyAccepted.contains(item)
                || holdings.getOrDefault(item, List.of()).stream().anyMatch(Holding::isAccepted);
    }

    void finishes(Event.Invocation invocation, Call.Finish finish) {
        for (long offset : finish.offsets()) {
            Holding holding = last(invocation.client(), finish, offset);
            holding.finishing = Optional.of(invocation);
            holding.accepts = finish.accepts();
        }
    }

    void finished(Operation operation, Call.Finish finish) {
        for (long offset : finish.offsets()) {
            Holding holding = last(operation.client(), finish, offset);
            holding.refused = operation.isFailed();
            if (operation.isOk()) {
                holding.finishedNs = operation.completion().timeNs();
            }
        }
    }

    private Holding last(int client, Call.Finish finish, long offset) {
        return Objects.requireNonNull(holdings.get(new Item(finish.group(), finish.partition(), offset))).stream()
                .filter(holding -> holding.client == client)
                .max(Comparator.comparingLong(Holding::takenNs))
                .orElseThrow();
    }

    /** Returns the queues from which records were taken. */
    Set<Queue> queues() {
        return queues;
    }

    /** Returns the deliveries of each record, in the order in which the members received them. */
    Map<Item, List<Holding>> holdings() {
        return holdings;
    }
}
