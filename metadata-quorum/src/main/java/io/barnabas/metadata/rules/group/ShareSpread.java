package io.barnabas.metadata.rules.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Decides which members of a share group read which partitions. Each partition has several readers, so that a member that hangs
 * holds back only its own records, and each member has a partition if there is any for it. The same input gives the same
 * output, so that the next coordinator comes to the same result.
 */
final class ShareSpread {

    /** One more than the default delivery limit, since a record may hang each member that gets it. */
    static final int MIN_READERS = 6;

    /** A partition and the number of members that read it. */
    private static final class Place {
        private final String topic;
        private final int partition;
        private final int node;
        private final int index;
        private int readers;

        private Place(String topic, int partition, int node, int index) {
            this.topic = topic;
            this.partition = partition;
            this.node = node;
            this.index = index;
        }
    }

    private static final class Reader {
        private final String memberId;
        private final Set<String> topics;
        private final Set<Place> places = new HashSet<>();
        private final Set<Integer> nodes = new HashSet<>();
        private int lastPlace;

        private Reader(String memberId, Set<String> topics) {
            this.memberId = memberId;
            this.topics = topics;
        }

        private int load() {
            return places.size();
        }

        private void read(Place place) {
            places.add(place);
            nodes.add(place.node);
            lastPlace = Math.max(lastPlace, place.index);
            place.readers++;
        }
    }

    private ShareSpread() {}

    /**
     * Spreads the partitions over the members.
     *
     * @param subscriptions topic names by member id
     * @param leaders the preferred leaders of the partitions of each topic that exists, by name
     * @param ids the ids of the same topics, by name
     * @return partitions by member id, with an entry for each member
     */
    static Map<String, Map<UUID, Set<Integer>>> of(
            SortedMap<String, Set<String>> subscriptions, Map<String, List<Integer>> leaders, Map<String, UUID> ids) {
        List<Reader> readers = new ArrayList<>();
        subscriptions.forEach((memberId, topics) -> readers.add(new Reader(memberId, topics)));
        List<Place> places = new ArrayList<>();
        new TreeMap<>(leaders).forEach((topic, nodes) -> {
            for (int partition = 0; partition < nodes.size(); partition++) {
                places.add(new Place(topic, partition, nodes.get(partition), places.size()));
            }
        });
        for (Place place : places) {
            readers.stream()
                    .filter(reader -> reader.topics.contains(place.topic))
                    .min(Comparator.comparingInt(Reader::load))
                    .ifPresent(reader -> reader.read(place));
        }
        for (Reader idle : readers) {
            if (idle.load() == 0) {
                places.stream()
                        .filter(place -> idle.topics.contains(place.topic))
                        .min(Comparator.comparingInt(place -> place.readers))
                        .ifPresent(idle::read);
            }
        }
        places.forEach(place -> addReaders(place, readers));
        Map<String, Map<UUID, Set<Integer>>> spread = new HashMap<>();
        for (Reader reader : readers) {
            Map<UUID, Set<Integer>> own = new HashMap<>();
            reader.places.forEach(place -> own.computeIfAbsent(ids.get(place.topic), id -> new TreeSet<>())
                    .add(place.partition));
            spread.put(reader.memberId, own);
        }
        return spread;
    }

    /** Prefers members that fetch from the same node already: with {@code record_limit}, a client waits at one node at a time. */
    private static void addReaders(Place place, List<Reader> readers) {
        readers.stream()
                .filter(reader -> reader.topics.contains(place.topic) && !reader.places.contains(place))
                .sorted(Comparator.comparing((Reader reader) -> !reader.nodes.contains(place.node))
                        .thenComparingInt(Reader::load)
                        // A member that reads later partitions already has fewer chances to catch up.
                        .thenComparingInt(reader -> -reader.lastPlace))
                .limit(Math.max(0, MIN_READERS - place.readers))
                .toList()
                .forEach(reader -> reader.read(place));
    }
}
