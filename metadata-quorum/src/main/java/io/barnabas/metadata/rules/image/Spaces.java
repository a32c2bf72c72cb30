package io.barnabas.metadata.rules.image;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** All spaces by their prefixes, none of which begins with another. So a name belongs to at most one. */
public record Spaces(PSortedMap<String, Space> byPrefix) {

    public static final Spaces NONE = new Spaces(TreePMap.empty());

    public Collection<Space> all() {
        return byPrefix.values();
    }

    public Optional<Space> withPrefix(String prefix) {
        return Optional.ofNullable(byPrefix.get(prefix));
    }

    /** Returns the space of a group or a transactional id. */
    public Optional<Space> of(String name) {
        return Optional.ofNullable(byPrefix.floorEntry(name))
                .filter(entry -> name.startsWith(entry.getKey()))
                .map(Map.Entry::getValue);
    }

    public Optional<Space> ofTopic(String name) {
        for (String kind : Space.DERIVED) {
            if (!kind.isEmpty() && name.startsWith(kind)) {
                return of(name.substring(kind.length()));
            }
        }
        return of(name);
    }

    public Spaces with(Space space) {
        return new Spaces(byPrefix.plus(space.prefix(), space));
    }

    public Spaces without(String prefix) {
        return new Spaces(byPrefix.minus(prefix));
    }
}
