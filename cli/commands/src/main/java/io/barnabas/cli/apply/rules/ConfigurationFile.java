package io.barnabas.cli.apply.rules;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A parsed file.
 *
 * @param configuration all that could be understood
 * @param isComplete whether the file shows its end, so that it cannot have been cut off
 * @param unfinishedLine the last line if no line break follows it, else 0
 */
public record ConfigurationFile(
        Configuration configuration,
        Map<Place, Integer> lines,
        Set<Mistake> mistakes,
        boolean isComplete,
        int lastLine,
        int unfinishedLine) {

    /** @param property empty for the resource itself */
    record Place(Resource resource, String property) {}

    /** Returns the line of a property; if the file lacks it, that of its resource, or else of its section. */
    public int line(Resource resource, String property) {
        return Stream.of(
                        new Place(resource, property),
                        new Place(resource, ""),
                        new Place(Resource.whole(resource.section()), ""))
                .map(lines::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(1);
    }
}
