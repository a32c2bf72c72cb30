package io.barnabas.cli.access;

import io.barnabas.net.common.security.QuotaKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The users, clients or addresses that a quota applies to, as people write them: {@code user:anna}, {@code client:app},
 * {@code user:anna,client:app}, {@code address:10.0.0.1}; a star stands for all that have no quota of their own.
 * A name may contain commas, as that of a certificate does.
 *
 * @param entity the same in Kafka's terms
 */
public record Payer(ClientQuotaEntity entity) {

    private static final String ALL = "*";

    /** A user or client whose name is a star. */
    private static final String STAR = "\\*";

    private static final Map<String, String> TYPES = new TreeMap<>(Map.of(
            "user", ClientQuotaEntity.USER,
            "client", ClientQuotaEntity.CLIENT_ID,
            "address", ClientQuotaEntity.IP));

    /** @throws TypeConversionException when the text names no entity */
    public static Payer parse(String text) {
        Map<String, String> parts = new HashMap<>();
        for (String part : text.split(", *(?=\\w+:|$)")) {
            int colon = part.indexOf(':');
            String type = colon < 0 ? null : TYPES.get(part.substring(0, colon).toLowerCase(Locale.ROOT));
            String name = part.substring(colon + 1);
            if (type == null || name.isEmpty()) {
                throw new TypeConversionException(
                        "'" + text + "' is not a valid quota entity; expected user:NAME, client:ID, user:NAME,client:ID"
                                + " or address:IP");
            }
            if (parts.containsKey(type)) {
                throw new TypeConversionException("'" + text + "' contains '" + part.substring(0, colon)
                        + "' twice; set a separate quota for each");
            }
            if (type.equals(ClientQuotaEntity.USER)) {
                name = UserName.parse(name).login();
            }
            parts.put(type, name.equals(ALL) ? null : name.equals(STAR) ? ALL : name);
        }
        return new Payer(new ClientQuotaEntity(parts));
    }

    /** Whether the text of this entity is parsed as the same entity. */
    public boolean isExpressible() {
        try {
            return parse(toString()).equals(this);
        } catch (TypeConversionException e) {
            return false;
        }
    }

    /** Returns why a quota for this entity can never match a client; empty when it can. */
    public Optional<String> validationErrorAsNew() {
        return entity.entries().entrySet().stream()
                .flatMap(part -> QuotaKey.validationErrorAsNew(part.getKey(), part.getValue()).stream())
                .findFirst();
    }

    @Override
    public String toString() {
        return TYPES.entrySet().stream()
                .filter(type -> entity.entries().containsKey(type.getValue()))
                .map(type -> {
                    String name = entity.entries().get(type.getValue());
                    if (name != null && type.getValue().equals(ClientQuotaEntity.USER)) {
                        name = new UserName(name).toString();
                    }
                    return type.getKey() + ":" + (name == null ? ALL : name.equals(ALL) ? STAR : name);
                })
                .sorted(Comparator.reverseOrder())
                .collect(Collectors.joining(","));
    }

    /** Parses the target of a quota from a command line. */
    static final class Converter implements ITypeConverter<Payer> {
        @Override
        public Payer convert(String text) {
            return parse(text);
        }
    }
}
