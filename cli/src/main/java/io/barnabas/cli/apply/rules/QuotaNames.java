package io.barnabas.cli.apply.rules;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * Converts the entities of quotas to and from their names in a file, which are those of {@code quota set}. A file also has to
 * hold what other tools have set: a user with commas, as in a certificate, and a client that is really named {@code *}.
 */
public final class QuotaNames {

    private static final List<String> PREFIXES = List.of("user", "client", "address");
    private static final List<String> TYPES =
            List.of(ClientQuotaEntity.USER, ClientQuotaEntity.CLIENT_ID, ClientQuotaEntity.IP);
    private static final String DEFAULT = "*";
    private static final String STAR = "\\*";

    private QuotaNames() {}

    public static String of(ClientQuotaEntity entity) {
        return IntStream.range(0, TYPES.size())
                .filter(i -> entity.entries().containsKey(TYPES.get(i)))
                .mapToObj(i -> {
                    String name = entity.entries().get(TYPES.get(i));
                    return PREFIXES.get(i) + ":" + (name == null ? DEFAULT : name.equals(DEFAULT) ? STAR : name);
                })
                .collect(Collectors.joining(","));
    }

    /** Whether the name of an entity is read as the same entity. */
    public static boolean isExpressible(ClientQuotaEntity entity) {
        try {
            return parse(of(entity)).equals(entity);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** @throws IllegalArgumentException when the text names no entity */
    public static ClientQuotaEntity parse(String text) {
        Map<String, String> parts = new HashMap<>();
        for (String part : text.split(", *(?=\\w+:)", -1)) {
            int colon = part.indexOf(':');
            int type = PREFIXES.indexOf(part.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT));
            if (type < 0 || parts.containsKey(TYPES.get(type))) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a valid quota entity; expected user:NAME, client:ID, user:NAME,client:ID"
                                + " or address:IP");
            }
            String name = part.substring(colon + 1);
            parts.put(TYPES.get(type), name.equals(DEFAULT) ? null : name.equals(STAR) ? DEFAULT : name);
        }
        return new ClientQuotaEntity(parts);
    }
}
