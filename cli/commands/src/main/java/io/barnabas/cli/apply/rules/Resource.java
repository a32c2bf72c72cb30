package io.barnabas.cli.apply.rules;

import java.util.Comparator;

/**
 * One entry of a section, such as a topic, a principal with ACLs or a subject.
 *
 * @param name empty for the section as a whole
 */
public record Resource(Section section, String name) implements Comparable<Resource> {

    public static final Resource NODES = whole(Section.NODES);

    private static final Comparator<Resource> ORDER =
            Comparator.comparing(Resource::section).thenComparing(Resource::name);

    public static Resource whole(Section section) {
        return new Resource(section, "");
    }

    public static Resource topic(String name) {
        return new Resource(Section.TOPICS, name);
    }

    /** Returns a subject or a context; for an empty name, the registry. */
    static Resource subject(String name) {
        return new Resource(name.isEmpty() ? Section.REGISTRY : Section.SCHEMAS, name);
    }

    @Override
    public int compareTo(Resource other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return name.isEmpty() ? section.toString() : section.noun() + " " + name;
    }
}
