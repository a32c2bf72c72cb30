package io.barnabas.cli.conditions.rules;

import java.util.LinkedHashSet;
import java.util.Set;

/** The network path from one node to another. The opposite direction is a separate link. */
public record Link(int from, int to) {

    public Link {
        if (from == to) {
            throw new IllegalArgumentException("node " + from + " has no link to itself");
        }
    }

    /** Returns the link of the opposite direction. */
    public Link back() {
        return new Link(to, from);
    }

    /** Returns all links from a node of {@code senders} to a node of {@code receivers}. */
    public static Set<Link> from(Set<Integer> senders, Set<Integer> receivers) {
        Set<Link> links = new LinkedHashSet<>();
        for (int sender : senders) {
            for (int receiver : receivers) {
                if (sender != receiver) {
                    links.add(new Link(sender, receiver));
                }
            }
        }
        return links;
    }

    /** Returns all links between two sets of nodes, in both directions. */
    public static Set<Link> between(Set<Integer> some, Set<Integer> others) {
        Set<Link> links = from(some, others);
        links.addAll(from(others, some));
        return links;
    }

    @Override
    public String toString() {
        return "link " + from + ">" + to;
    }
}
