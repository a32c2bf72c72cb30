package io.barnabas.net.common.record.rules;

import io.barnabas.net.common.text.FieldPath;
import java.util.List;

/** A parsed filter, or a part of one. */
sealed interface Condition {

    record And(List<Condition> parts) implements Condition {}

    record Or(List<Condition> parts) implements Condition {}

    /**
     * A test of one field.
     *
     * @param typed the path as it was typed; a record may have a field that is named {@code tags[0]}
     * @param plain the path without quotes and brackets
     */
    record Comparison(String typed, String plain, Operator operator, Literal value) implements Condition {

        List<FieldPath.Value> fields(String json) {
            List<FieldPath.Value> found = new FieldPath(typed).all(json);
            return found.isEmpty() && !plain.equals(typed) ? new FieldPath(plain).all(json) : found;
        }
    }
}
