package io.barnabas.net.schema.format.avro;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.Incompatibility;

/**
 * The check whether one Avro schema reads what another wrote. {@link SchemaCompatibility} matches names and fields and judges all types
 * that contain no others. The descent is done here, because Avro's repeats a cause for each path to it, which for 40 records that each
 * use the next twice exhausts any heap, and because it drops the causes within a union.
 */
final class Compatibility {
    private static final int MAX_CAUSES = 50;
    private static final int MAX_DEPTH = 400;
    private static final int MAX_STEPS = 2_000_000;
    /** What a pair that is remembered counts in steps, for the memory that it takes. */
    private static final int STEPS_PER_PAIR = 20;

    private record Names(String reader, String writer) {}

    private final Map<Names, Set<String>> known = new HashMap<>();
    private final Set<String> changedMeanings = new LinkedHashSet<>();
    private long steps;

    private Compatibility() {}

    static List<String> check(Schema reader, Schema writer) {
        return List.copyOf(new Compatibility().causes(reader, writer, Path.ROOT));
    }

    static List<String> changedMeanings(Schema reader, Schema writer) {
        Compatibility check = new Compatibility();
        check.causes(reader, writer, Path.ROOT);
        return List.copyOf(check.changedMeanings);
    }

    private Set<String> causes(Schema reader, Schema writer, Path path) {
        if (++steps > MAX_STEPS || path.depth() > MAX_DEPTH) {
            return Set.of("$: not checked, because the schemas are too large or too deep to compare");
        }
        if (writer.isUnion()) {
            Set<String> causes = new LinkedHashSet<>();
            for (Schema branch : writer.getTypes()) {
                add(causes, causes(reader, branch, path.branch()));
            }
            return causes;
        }
        if (reader.isUnion()) {
            return union(reader, writer, path);
        }
        if (reader.getType() != writer.getType() && !(isPrimitive(reader) && isPrimitive(writer))) {
            return Set.of(mismatch(reader, writer, path));
        }
        Set<String> causes = switch (reader.getType()) {
            case ARRAY -> causes(reader.getElementType(), writer.getElementType(), path.any());
            case MAP -> causes(reader.getValueType(), writer.getValueType(), path.any());
            case RECORD, ENUM, FIXED -> named(reader, writer, path);
            default -> reader.getType() == writer.getType() ? Set.of() : leaf(reader, writer, path);
        };
        if (causes.isEmpty() && changedMeanings.size() < MAX_CAUSES) {
            LogicalChanges.between(reader, writer).ifPresent(change -> changedMeanings.add(path + ": " + change));
        }
        return causes;
    }

    private Set<String> union(Schema reader, Schema writer, Path path) {
        Set<String> nearest = Set.of();
        steps += reader.getTypes().size() / 16;
        // Avro's readers take a branch of the same type before one that the value is promoted to.
        Integer same = isPrimitive(writer) ? reader.getIndexNamed(writer.getFullName()) : null;
        for (Schema branch :
                same == null ? reader.getTypes() : List.of(reader.getTypes().get(same))) {
            boolean alike = branch.getType() == writer.getType()
                    && (!isNamed(branch) || SchemaCompatibility.schemaNameEquals(branch, writer));
            if (alike || (isPrimitive(branch) && isPrimitive(writer))) {
                Set<String> causes = causes(branch, writer, path.branch());
                if (causes.isEmpty()) {
                    return causes;
                }
                nearest = alike ? causes : nearest;
            }
        }
        return nearest.isEmpty()
                ? Set.of(path + ": the reader's union " + Excerpt.of(reader) + " has no branch for the writer's "
                        + Excerpt.of(writer))
                : nearest;
    }

    private Set<String> named(Schema reader, Schema writer, Path path) {
        Names names = new Names(reader.getFullName(), writer.getFullName());
        // A pair that is met again within itself adds no cause.
        Set<String> causes = known.putIfAbsent(names, Set.of());
        if (causes == null) {
            steps += STEPS_PER_PAIR;
            causes = reader.getType() == Schema.Type.RECORD ? fields(reader, writer, path) : leaf(reader, writer, path);
            known.put(names, causes);
        }
        return causes;
    }

    private Set<String> fields(Schema reader, Schema writer, Path path) {
        Set<String> causes = new LinkedHashSet<>();
        if (!SchemaCompatibility.schemaNameEquals(reader, writer)) {
            causes.add(renamed(reader, writer, path));
        }
        for (Schema.Field field : reader.getFields()) {
            if (causes.size() >= MAX_CAUSES || (steps > MAX_STEPS && !causes.isEmpty())) {
                break;
            }
            steps += 1 + field.aliases().size();
            Path at = path.field(field.name());
            Schema.Field written;
            try {
                written = SchemaCompatibility.lookupWriterField(writer, field);
            } catch (AvroRuntimeException e) {
                steps += MAX_STEPS / MAX_CAUSES;
                causes.add(at + ": the name and the aliases of the reader's field match several fields of the writer");
                continue;
            }
            if (written != null) {
                add(causes, causes(field.schema(), written.schema(), at));
            } else if (!field.hasDefaultValue()) {
                steps += STEPS_PER_PAIR;
                causes.add(at + ": the reader's field has no default, and the writer does not have the field");
            }
        }
        return causes;
    }

    private Set<String> leaf(Schema reader, Schema writer, Path path) {
        if (reader.getType() == Schema.Type.ENUM) {
            steps += reader.getEnumSymbols().size() + writer.getEnumSymbols().size();
        }
        Set<String> causes = new LinkedHashSet<>();
        for (Incompatibility found : SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                .getResult()
                .getIncompatibilities()) {
            causes.add(
                    switch (found.getType()) {
                        case NAME_MISMATCH -> renamed(reader, writer, path);
                        case FIXED_SIZE_MISMATCH ->
                            path + ": the reader's " + Excerpt.of(reader) + " has " + reader.getFixedSize()
                                    + " bytes, the writer's " + writer.getFixedSize();
                        case MISSING_ENUM_SYMBOLS ->
                            path + ": the reader's " + Excerpt.of(reader)
                                    + " has no default and is missing the symbols " + Excerpt.of(found.getMessage());
                        default -> mismatch(reader, writer, path);
                    });
        }
        return causes;
    }

    private static String mismatch(Schema reader, Schema writer, Path path) {
        return path + ": the reader's " + Excerpt.of(reader) + " cannot read the writer's " + Excerpt.of(writer);
    }

    private static String renamed(Schema reader, Schema writer, Path path) {
        return path + ": the reader's " + Excerpt.of(reader) + " has no alias for the writer's name "
                + Excerpt.of(writer.getFullName());
    }

    private static void add(Set<String> causes, Set<String> more) {
        more.stream().takeWhile(_ -> causes.size() < MAX_CAUSES).forEach(causes::add);
    }

    private static boolean isNamed(Schema type) {
        return switch (type.getType()) {
            case RECORD, ENUM, FIXED -> true;
            default -> false;
        };
    }

    private static boolean isPrimitive(Schema type) {
        return switch (type.getType()) {
            case RECORD, ENUM, FIXED, ARRAY, MAP, UNION -> false;
            default -> true;
        };
    }
}
