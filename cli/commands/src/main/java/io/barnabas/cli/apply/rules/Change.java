package io.barnabas.cli.apply.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One difference between a file and a cluster, with the request that ends it.
 *
 * @param property the part of the resource that differs; empty for a whole topic
 * @param before the value for people; empty when it is added
 * @param after the same; empty when it is removed
 * @param losses the data or durability that the change gives up, as sentences
 */
public record Change(
        Stage stage,
        Resource resource,
        String property,
        Optional<String> before,
        Optional<String> after,
        List<String> losses,
        Action action) {

    /** Whether only {@code --prune} makes this change. */
    public boolean isRemoval() {
        return after.isEmpty();
    }

    Change in(Stage other) {
        return new Change(other, resource, property, before, after, losses, action);
    }

    Change losing(List<String> others) {
        return new Change(stage, resource, property, before, after, others, action);
    }

    /** Returns one line, such as {@code ~ topic orders: retention.ms: 7d -> 1d}. */
    @Override
    public String toString() {
        String values = Stream.of(before, after)
                .flatMap(Optional::stream)
                .map(value -> value.replaceAll("\\s*\\n\\s*", " "))
                .collect(Collectors.joining(" -> "));
        return (isRemoval() ? "- " : before.isEmpty() ? "+ " : "~ ")
                + Stream.of(resource.toString(), property, values)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(": "));
    }
}
