package io.barnabas.net.schema.format.typed;

import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax of {@code table.columns}, such as {@code id:long,price:decimal(10,2),stock.qty:map<long>}. */
public final class JsonTypes {
    /** Each entry gets a column, also in a table that has no room for others. */
    private static final int MAX_ENTRIES = 200;

    public static final String ALLOWED =
            "up to " + MAX_ENTRIES + " entries FIELD:TYPE with commas between them, where TYPE"
                    + " is boolean, long, double, decimal(P,S), string, date, timestamp, json, map or map<TYPE>";

    private static final Pattern SEPARATOR = Pattern.compile(",(?!\\s*\\d+\\s*\\))");
    private static final Pattern DECIMAL = Pattern.compile("decimal\\((\\d{1,2}),(\\d{1,2})\\)");
    private static final Pattern MAP = Pattern.compile("map<([^<]+)>");

    private JsonTypes() {}

    /**
     * Returns the types by the paths of their fields.
     *
     * @throws IllegalArgumentException if the text is not valid
     */
    public static Map<String, DataType> parse(String text) {
        Map<String, DataType> types = new HashMap<>();
        for (String entry :
                SEPARATOR.splitAsStream(text).filter(one -> !one.isBlank()).toList()) {
            int colon = entry.lastIndexOf(':');
            String path = entry.substring(0, Math.max(0, colon)).strip();
            String type = entry.substring(colon + 1).replaceAll("\\s", "").toLowerCase(Locale.ROOT);
            if (path.isEmpty() || types.put(path, typeOf(type)) != null || types.size() > MAX_ENTRIES) {
                throw new IllegalArgumentException(entry);
            }
        }
        return types;
    }

    public static boolean isValid(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static DataType typeOf(String name) {
        Matcher decimal = DECIMAL.matcher(name);
        Matcher map = MAP.matcher(name);
        if (decimal.matches()) {
            return DataType.Decimal.of(Integer.parseInt(decimal.group(1)), Integer.parseInt(decimal.group(2)))
                    .orElseThrow(() -> new IllegalArgumentException(name));
        } else if (map.matches()) {
            return new DataType.MapOf(Scalar.STRING, typeOf(map.group(1)));
        }
        return switch (name) {
            case "boolean" -> Scalar.BOOLEAN;
            case "long" -> Scalar.LONG;
            case "double" -> Scalar.DOUBLE;
            case "string" -> Scalar.STRING;
            case "date" -> Scalar.DATE;
            case "timestamp" -> Scalar.TIMESTAMP;
            case "json" -> Scalar.JSON;
            case "map" -> new DataType.MapOf(Scalar.STRING, Scalar.JSON);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
