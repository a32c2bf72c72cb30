package io.barnabas.metadata.rules.image;

import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The links of a cluster; the same object until one of them changes. A topic belongs to at most one. */
public record Links(PSortedMap<String, Link> byName) {

    public static final Links NONE = new Links(TreePMap.empty());

    public static Links of(Collection<Link> links) {
        Links all = NONE;
        for (Link link : links) {
            all = all.with(link);
        }
        return all;
    }

    /** All links, sorted by name. */
    public Collection<Link> all() {
        return byName.values();
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public Optional<Link> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Optional<Link> withId(UUID id) {
        return all().stream().filter(link -> link.id().equals(id)).findFirst();
    }

    /** The link that alone may write to a topic, if the topic is a mirror topic. */
    public Optional<Link> owner(UUID topicId) {
        return holder(topicId).filter(Link::ownsTopics);
    }

    public Links with(Link link) {
        return new Links(byName.plus(link.name(), link));
    }

    public Links without(Link link) {
        return new Links(byName.minus(link.name()));
    }

    /** Returns these links without any state of a topic. */
    public Links withoutTopic(UUID topicId) {
        return holder(topicId).map(link -> with(link.withoutMirror(topicId))).orElse(this);
    }

    private Optional<Link> holder(UUID topicId) {
        return isEmpty()
                ? Optional.empty()
                : all().stream()
                        .filter(link -> link.mirrors().containsKey(topicId))
                        .findFirst();
    }
}
