package io.barnabas.net.common.compare.rules;

import io.barnabas.net.common.compare.rules.Description.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The differences between the source and the result of a copy.
 *
 * <p>Every fact of the source must hold for the result. A fact that the result lacks is a difference, and so is one that is
 * unknown on either side. Further items and properties of the result are none: a cluster has more than what was copied to it.
 */
public record Comparison(List<Difference> differences) {

    public Comparison {
        differences = List.copyOf(differences);
    }

    public static Comparison of(Description source, Description result) {
        List<Difference> differences = new ArrayList<>();
        for (CopiedItem item : source.items()) {
            Map<String, Value> expected = source.properties(item);
            Map<String, Value> found = result.properties(item);
            if (found.isEmpty()) {
                differences.add(new Difference(item, "", summary(expected), Optional.empty(), Optional.empty()));
                continue;
            }
            expected.forEach((property, value) -> {
                if (!value.isKnown() || !value.equals(found.get(property))) {
                    differences.add(new Difference(
                            item,
                            property,
                            value.toString(),
                            Optional.ofNullable(found.get(property)).map(Value::toString),
                            Optional.empty()));
                }
            });
        }
        return new Comparison(differences);
    }

    private static String summary(Map<String, Value> properties) {
        int named = 3;
        return properties.entrySet().stream()
                        .limit(named)
                        .map(property -> property.getKey() + " " + property.getValue())
                        .collect(Collectors.joining(", "))
                + (properties.size() > named ? ", and more" : "");
    }

    /**
     * Returns this comparison with some differences marked as expected. They are still reported, with the explanation, but the
     * copy counts as equal in spite of them.
     */
    public Comparison expecting(Predicate<Difference> which, String explanation) {
        return new Comparison(differences.stream()
                .map(one -> one.isExpected() || !which.test(one)
                        ? one
                        : new Difference(
                                one.item(), one.property(), one.source(), one.result(), Optional.of(explanation)))
                .toList());
    }

    /** Returns the differences that make the copy a failure. */
    public List<Difference> unexpected() {
        return differences.stream().filter(one -> !one.isExpected()).toList();
    }

    public boolean isEqual() {
        return unexpected().isEmpty();
    }
}
