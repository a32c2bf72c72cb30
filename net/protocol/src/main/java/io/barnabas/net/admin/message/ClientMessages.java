package io.barnabas.net.admin.message;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The admin requests that show which clients use the cluster. */
public final class ClientMessages {

    /** The most clients in an answer. */
    public static final int MAX_CLIENTS = 1_000;

    /** The clients with errors first, then the busiest. */
    public static final Comparator<Client> ORDER = Comparator.comparing(
                    (Client client) -> client.use().errors() == 0)
            .thenComparingLong(
                    client -> -(client.use().bytesInPerSecond() + client.use().bytesOutPerSecond()))
            .thenComparingLong(client -> -(client.use().bytesIn() + client.use().bytesOut()))
            .thenComparing(client -> client.name().toString());

    /** With the link's name, the client id under which a standby reads its source. */
    public static final String ID_OF_LINKS = "barnabas-link-";

    private ClientMessages() {}

    /** Selects clients; null selects all. With a topic, the bytes and errors are those of that topic or partition. */
    public record Query(
            @Nullable String topic,
            @Nullable Integer partition,
            @Nullable String listener,
            @Nullable String user) {}

    /** The connections that have all this in common count as one client. */
    public record Name(String user, String clientId, String address, String software, String listener) {}

    /**
     * What a client has done since the nodes first saw it.
     *
     * @param bytesIn those of the batches that were stored
     * @param lastError empty if there was none
     * @param idleMs the time since its last request
     */
    public record Use(
            int connections,
            long bytesInPerSecond,
            long bytesOutPerSecond,
            long bytesIn,
            long bytesOut,
            long errors,
            String lastError,
            long throttledMs,
            long idleMs) {

        public Use plus(Use other) {
            return new Use(
                    connections + other.connections,
                    bytesInPerSecond + other.bytesInPerSecond,
                    bytesOutPerSecond + other.bytesOutPerSecond,
                    bytesIn + other.bytesIn,
                    bytesOut + other.bytesOut,
                    errors + other.errors,
                    errors >= other.errors ? lastError : other.lastError,
                    throttledMs + other.throttledMs,
                    Math.min(idleMs, other.idleMs));
        }
    }

    /** @param partitions the bytes of the few that it has used most, by names such as {@code orders:0} */
    public record Client(Name name, Use use, Map<String, Long> partitions) {

        public static final int MAX_PARTITIONS = 3;

        public Client {
            Map<String, Long> most = new LinkedHashMap<>();
            partitions.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue()
                            .reversed()
                            .thenComparing(Map.Entry.comparingByKey()))
                    .limit(MAX_PARTITIONS)
                    .forEach(partition -> most.put(partition.getKey(), partition.getValue()));
            partitions = Collections.unmodifiableMap(most);
        }

        public Client plus(Client other) {
            Map<String, Long> both = new HashMap<>(partitions);
            other.partitions.forEach((partition, bytes) -> both.merge(partition, bytes, Long::sum));
            return new Client(name, use.plus(other.use), both);
        }
    }

    /** @param warnings why clients may be missing; empty if none is */
    public record All(List<Client> clients, List<String> warnings) {}
}
