package io.barnabas.tables.rules;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.iceberg.avro.AvroSchemaUtil;

/** Gives columns names that every reader can use. */
final class ColumnNames {
    /** The column of a struct that holds, as a JSON object, the fields for which the table has no room. */
    static final String OTHER = "_other";

    /** The others are the metadata columns of Iceberg's readers. */
    private static final Set<String> RESERVED = Set.of(
            OTHER,
            "_file",
            "_pos",
            "_deleted",
            "_spec_id",
            "_partition",
            "_row_id",
            "_last_updated_sequence_number",
            "_change_type",
            "_change_ordinal",
            "_commit_snapshot_id");

    private static final int MAX_LENGTH = 128;

    private ColumnNames() {}

    /** Returns a name of letters, digits and underscores. Spark ignores case, so it differs from the others in more than that. */
    static String unused(String field, Collection<String> others) {
        StringBuilder plain = new StringBuilder();
        field.chars().limit(MAX_LENGTH).forEach(c -> plain.append(isPartOfWord(c) ? (char) c : '_'));
        if (plain.isEmpty() || Character.isDigit(plain.charAt(0))) {
            plain.insert(0, '_');
        }
        Set<String> taken = new HashSet<>(RESERVED);
        others.forEach(other -> taken.addAll(forms(other)));
        String name = plain.toString();
        for (int suffix = 2; forms(name).stream().anyMatch(taken::contains); suffix++) {
            name = plain + "_" + suffix;
        }
        return name;
    }

    /** Accents, and the vowels of many scripts, are marks and not letters. */
    private static boolean isPartOfWord(int character) {
        int type = Character.getType(character);
        return Character.isLetterOrDigit(character)
                || type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK;
    }

    /** In a Parquet file, Iceberg writes a mark as {@code _x} and its code. */
    private static List<String> forms(String name) {
        return List.of(folded(name), folded(AvroSchemaUtil.makeCompatibleName(name)));
    }

    private static String folded(String name) {
        return name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    }
}
