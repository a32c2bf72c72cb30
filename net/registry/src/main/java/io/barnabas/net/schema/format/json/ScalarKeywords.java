package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The comparison of keywords that contain no schemas: bounds, patterns, formats and lists of values. */
final class ScalarKeywords {
    private ScalarKeywords() {}

    static Causes values(Node writer, Node reader, Kind kind, WorkBudget budget) {
        Location at = reader.location.child("enum");
        Map<String, JsonNode> read = Objects.requireNonNull(reader.values);
        if (writer.values == null) {
            return kind == Kind.NULL && read.containsKey("null")
                    ? new Causes()
                    : Causes.of(
                            at,
                            "the reader allows only the values of its enum or const, and the writer has no such list");
        }
        budget.spend(10L * writer.values.size());
        String missing = writer.values.entrySet().stream()
                .filter(value -> Kind.of(value.getValue()) == kind && !read.containsKey(value.getKey()))
                .limit(10)
                .map(value -> Json.excerpt(value.getKey()))
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? new Causes()
                : Causes.of(at, "the reader's enum or const is missing " + Json.excerpt(missing));
    }

    static Causes numbers(Node writer, Node reader) {
        Causes causes = new Causes()
                .add(limit(writer, reader, "minimum", "exclusiveMinimum", 1))
                .add(limit(writer, reader, "maximum", "exclusiveMaximum", -1));
        JsonNode read = reader.scalar("multipleOf");
        JsonNode written = writer.scalar("multipleOf");
        if (read.isNumber()
                && !(written.isNumber()
                        && written.decimalValue().remainder(read.decimalValue()).signum() == 0)) {
            causes.add(stricter(writer, reader, "multipleOf"));
        }
        return causes;
    }

    /** Compares one end of a range; {@code inward} is the sign of a step from that end into the range. */
    private static Causes limit(Node writer, Node reader, String inclusive, String exclusive, int inward) {
        Causes causes = new Causes();
        for (String keyword : List.of(inclusive, exclusive)) {
            JsonNode bound = reader.scalar(keyword);
            if (bound.isNumber()
                    && side(writer.scalar(exclusive), bound, inward) < 0
                    && side(writer.scalar(inclusive), bound, inward) < (keyword.equals(exclusive) ? 1 : 0)) {
                causes.add(stricter(writer, reader, keyword));
            }
        }
        return causes;
    }

    /** Returns 1 if the writer's bound is within the reader's, 0 if on it, and -1 if outside or missing. */
    private static int side(JsonNode written, JsonNode read, int inward) {
        return written.isNumber()
                ? inward * Integer.signum(written.decimalValue().compareTo(read.decimalValue()))
                : -1;
    }

    static Causes strings(Node writer, Node reader) {
        Causes causes = sizes(writer, reader, "minLength", "maxLength");
        for (String keyword : List.of("pattern", "format")) {
            JsonNode read = reader.scalar(keyword);
            if (read.isTextual() && !read.equals(writer.scalar(keyword))) {
                causes.add(
                        reader.location.child(keyword),
                        "the " + keyword + " " + Json.quote(read.textValue())
                                + " is new or changed, and it is not checked that the writer's strings fit it");
            }
        }
        return causes;
    }

    /** Compares the bounds of a length or a count. */
    static Causes sizes(Node writer, Node reader, String min, String max) {
        Causes causes = new Causes();
        if (reader.scalar(min).decimalValue().compareTo(writer.scalar(min).decimalValue()) > 0) {
            causes.add(stricter(writer, reader, min));
        }
        if (reader.scalar(max).isNumber() && side(writer.scalar(max), reader.scalar(max), -1) < 0) {
            causes.add(stricter(writer, reader, max));
        }
        return causes;
    }

    static Causes stricter(Node writer, Node reader, String keyword) {
        return Causes.of(
                reader.location.child(keyword),
                "the reader has " + keyword + " "
                        + Json.excerpt(reader.scalar(keyword).asText()) + ", and the writer has "
                        + Json.excerpt(writer.scalar(keyword).asText("none")));
    }
}
