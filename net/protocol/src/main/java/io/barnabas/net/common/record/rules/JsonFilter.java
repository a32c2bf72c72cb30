package io.barnabas.net.common.record.rules;

import com.fasterxml.jackson.core.JsonToken;
import io.barnabas.net.common.text.FieldPath;
import io.barnabas.net.common.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the JSON values of one search, as in {@code city=Rome and delay>120}, and notices comparisons that do not fit the records.
 * Not safe for several threads.
 */
public final class JsonFilter implements Predicate<String> {

    private static final int MAX_LENGTH = 4_096;
    private static final int EXCERPT = 60;

    private final List<Check> checks = new ArrayList<>();
    private final Predicate<String> root;
    private boolean hasScanned;

    /**
     * Parses filters that all have to match.
     *
     * @param now the time that {@code today} and {@code -10m} count from
     * @throws IllegalArgumentException with a message for the user
     */
    public JsonFilter(List<String> filters, Instant now) {
        if (filters.stream().mapToLong(String::length).sum() > MAX_LENGTH) {
            throw new IllegalArgumentException("the filter is longer than " + MAX_LENGTH + " characters");
        }
        root = compile(new Condition.And(
                filters.stream().map(text -> FilterParser.parse(text, now)).toList()));
    }

    @Override
    public boolean test(String json) {
        hasScanned = true;
        return root.test(json);
    }

    /** Returns the signs, in the values tested so far, that the filter does not say what its user meant. */
    public List<String> notes() {
        return hasScanned
                ? checks.stream()
                        .flatMap(check -> check.note().stream())
                        .distinct()
                        .toList()
                : List.of();
    }

    private Predicate<String> compile(Condition condition) {
        return switch (condition) {
            case Condition.And(List<Condition> parts) -> atLeast(parts.size(), parts);
            case Condition.Or(List<Condition> parts) -> atLeast(1, parts);
            case Condition.Comparison comparison -> {
                checks.add(new Check(comparison));
                yield checks.getLast();
            }
        };
    }

    /** Every part sees every record, so that its note is true of all of them. */
    private Predicate<String> atLeast(int needed, List<Condition> parts) {
        List<Predicate<String>> tests = parts.stream().map(this::compile).toList();
        return json -> tests.stream().filter(test -> test.test(json)).count() >= needed;
    }

    /** A comparison, and what it has seen. */
    private static final class Check implements Predicate<String> {

        private final Condition.Comparison comparison;
        private final Literal value;
        private boolean wasFound;
        private boolean wasCompared;
        private boolean wasEqual;
        private @Nullable String firstIncomparable;
        private @Nullable String firstTied;

        Check(Condition.Comparison comparison) {
            this.comparison = comparison;
            this.value = comparison.value();
        }

        @Override
        public boolean test(String json) {
            // Most records need no parsing: only escapes spell the same text in another way.
            if (wasCompared
                    && comparison.operator() == Operator.EQUAL
                    && value.isText()
                    && !json.contains(value.text())
                    && json.indexOf('\\') < 0) {
                return false;
            }
            boolean matches = false;
            for (FieldPath.Value field : comparison.fields(json)) {
                Relation relation = value.compare(field);
                remember(field, relation);
                matches |= comparison.operator().accepts(relation);
            }
            return matches;
        }

        private void remember(FieldPath.Value field, Relation relation) {
            wasFound = true;
            wasCompared |= relation != Relation.INCOMPARABLE;
            wasEqual |= relation == Relation.EQUAL;
            if (relation == Relation.TIED && firstTied == null) {
                firstTied = quoted(field.text());
            }
            if (relation == Relation.INCOMPARABLE
                    && firstIncomparable == null
                    && field.token() != JsonToken.VALUE_NULL) {
                firstIncomparable = quoted(field.text());
            }
        }

        Optional<String> note() {
            String field = "field " + quoted(comparison.typed());
            String wanted = quoted(value.text());
            boolean orders = comparison.operator().orders();
            if (!wasFound) {
                return Optional.of("no scanned record has a JSON value with the " + field);
            }
            if (firstIncomparable != null && (orders || !wasCompared)) {
                return Optional.of("the " + field + " has values that cannot be compared with " + wanted + ", such as "
                        + firstIncomparable);
            }
            if (!wasCompared) {
                return Optional.of("the " + field + " is null in all scanned records that have it");
            }
            return orders || wasEqual
                    ? Optional.empty()
                    : explanation()
                            .map(reason -> "in no scanned record is the " + field + " equal to " + wanted + reason);
        }

        private Optional<String> explanation() {
            if (firstTied != null) {
                return Optional.of("; the text " + firstTied + " is spelled differently");
            }
            if (Mistakes.isDoubtful(value)) {
                return Optional.of(
                        ", which was compared as one text; there are no wildcards, and each value needs its own comparison, as in a=1 or a=2");
            }
            return value.time()
                    .filter(_ -> value.number().isEmpty())
                    .map(time -> ", which means exactly " + time + "; for a period, use >= and <");
        }

        private static String quoted(String text) {
            return "'" + Words.shortened(text, EXCERPT) + "'";
        }
    }
}
