package io.barnabas.metadata.rules.access;

import static io.barnabas.metadata.rules.access.QuotaEntity.CLIENT_ID;
import static io.barnabas.metadata.rules.access.QuotaEntity.IP;
import static io.barnabas.metadata.rules.access.QuotaEntity.USER;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/**
 * All quotas, immutable.
 *
 * @param limits by the entity to which they apply, and by Kafka's names such as {@code producer_byte_rate}
 */
public record Quotas(PMap<QuotaEntity, Map<String, Double>> limits) {

    public static final Quotas NONE = new Quotas(TreePMap.empty(QuotaEntity.ORDER));

    /**
     * The quota that applies to a client.
     *
     * @param payer the entity whose clients use the quota up together, such as all clients of a user
     */
    public record Limit(QuotaEntity payer, double value) {}

    /** Returns these quotas with a limit set or removed. */
    public Quotas with(QuotaEntity entity, String key, Optional<Double> value) {
        Map<String, Double> changed = new HashMap<>(limits.getOrDefault(entity, Map.of()));
        value.ifPresentOrElse(limit -> changed.put(key, limit), () -> changed.remove(key));
        return new Quotas(changed.isEmpty() ? limits.minus(entity) : limits.plus(entity, Map.copyOf(changed)));
    }

    /** Returns the limit for a user's client: that of the most precise quota, in Kafka's order. */
    public Optional<Limit> of(String key, String user, String clientId) {
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> anyone = Optional.empty();
        Optional<String> thisUser = Optional.of(user);
        Optional<String> thisClient = Optional.of(clientId);
        QuotaEntity both = new QuotaEntity(Map.of(USER, thisUser, CLIENT_ID, thisClient));
        QuotaEntity userAlone = new QuotaEntity(Map.of(USER, thisUser));
        QuotaEntity clientAlone = new QuotaEntity(Map.of(CLIENT_ID, thisClient));
        return limit(key, both, both)
                .or(() -> limit(key, new QuotaEntity(Map.of(USER, thisUser, CLIENT_ID, anyone)), both))
                .or(() -> limit(key, userAlone, userAlone))
                .or(() -> limit(key, new QuotaEntity(Map.of(USER, anyone, CLIENT_ID, thisClient)), both))
                .or(() -> limit(key, new QuotaEntity(Map.of(USER, anyone, CLIENT_ID, anyone)), both))
                .or(() -> limit(key, new QuotaEntity(Map.of(USER, anyone)), userAlone))
                .or(() -> limit(key, clientAlone, clientAlone))
                .or(() -> limit(key, new QuotaEntity(Map.of(CLIENT_ID, anyone)), clientAlone));
    }

    /** Returns the limit for an address, which quotas may name by any of its spellings. */
    public Optional<Limit> of(String key, List<String> spellings) {
        QuotaEntity own = address(spellings.getFirst());
        return spellings.stream()
                .flatMap(spelling -> limit(key, address(spelling), own).stream())
                .findFirst()
                .or(() -> limit(key, new QuotaEntity(Map.of(IP, Optional.empty())), own));
    }

    private static QuotaEntity address(String text) {
        return new QuotaEntity(Map.of(IP, Optional.of(text)));
    }

    private Optional<Limit> limit(String key, QuotaEntity entity, QuotaEntity payer) {
        return Optional.ofNullable(limits.getOrDefault(entity, Map.of()).get(key))
                .map(value -> new Limit(payer, value));
    }
}
