package io.barnabas.net.schema.format.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/**
 * The rules that only a new schema has to keep: namespaces consist of names, and a default has the JSON type of its field.
 * Avro's own check of defaults descends into them, in a time that is exponential in the depth of their unions.
 */
final class StrictRules {
    private final Set<String> seen = new HashSet<>();

    private StrictRules() {}

    static Optional<String> validationError(Schema schema) {
        return new StrictRules().check(schema);
    }

    private Optional<String> check(Schema type) {
        return switch (type.getType()) {
            case ARRAY -> check(type.getElementType());
            case MAP -> check(type.getValueType());
            case UNION -> first(type.getTypes(), this::check);
            case RECORD ->
                seen.add(type.getFullName())
                        ? namespace(type).or(() -> first(type.getFields(), this::check))
                        : Optional.empty();
            case ENUM, FIXED -> seen.add(type.getFullName()) ? namespace(type) : Optional.empty();
            default -> Optional.empty();
        };
    }

    private Optional<String> check(Schema.Field field) {
        JsonNode value = Accessor.defaultValue(field);
        return value == null || fits(field.schema(), value)
                ? check(field.schema())
                : Optional.of("the default " + Excerpt.of(value) + " of field " + Excerpt.of(field.name())
                        + " is not a valid " + Excerpt.of(field.schema()));
    }

    private static <T> Optional<String> first(List<T> items, Function<T, Optional<String>> check) {
        for (T item : items) {
            Optional<String> validationError = check.apply(item);
            if (validationError.isPresent()) {
                return validationError;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> namespace(Schema type) {
        return Optional.ofNullable(type.getNamespace())
                .filter(names -> !Stream.of(names.split("\\.", -1))
                        .allMatch(name ->
                                NameValidator.UTF_VALIDATOR.validate(name).isOK()))
                .map(names -> "the namespace " + Excerpt.of(names)
                        + " is not valid; expected names of letters, digits and _, separated by dots");
    }

    private static boolean fits(Schema type, JsonNode value) {
        return switch (type.getType()) {
            case UNION -> type.getTypes().stream().anyMatch(branch -> fits(branch, value));
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT -> value.isIntegralNumber() && value.canConvertToInt();
            case LONG -> value.isIntegralNumber() && value.canConvertToLong();
            case FLOAT, DOUBLE -> value.isNumber();
            case STRING, BYTES, FIXED, ENUM -> value.isTextual();
            case ARRAY -> value.isArray();
            case MAP, RECORD -> value.isObject();
        };
    }
}
