package io.barnabas.tables.rules;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.iceberg.avro.AvroSchemaUtil;

/** Gives the columns of one struct names that every reader can use. */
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

    private final Set<String> taken = new HashSet<>(RESERVED);

    /** Returns a name of letters, digits and underscores. */
    static String plain(String field) {
        StringBuilder plain = new StringBuilder();
        field.chars().limit(MAX_LENGTH).forEach(c -> plain.append(isPartOfWord(c) ? (char) c : '_'));
        if (plain.isEmpty() || Character.isDigit(plain.charAt(0))) {
            plain.insert(0, '_');
        }
        return plain.toString();
    }

    /** Takes a name if it is free. Spark ignores case, so it must differ from the others in more than that. */
    boolean take(String name) {
        List<String> forms = forms(name);
        return Collections.disjoint(taken, forms) && taken.addAll(forms);
    }

    /** Takes the first free name for a field. */
    String takeAny(String field) {
        String name = plain(field);
        for (int suffix = 2; !take(name); suffix++) {
            name = plain(field) + "_" + suffix;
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
