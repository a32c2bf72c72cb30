package io.barnabas.net.admin.health.rules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The certificates of all registered nodes, with the rules for changing them: any two nodes must trust each other at all times.
 *
 * @param silent the nodes that are down, do not respond, or run a release that does not report certificates
 */
public record ClusterCertificates(List<NodeCertificates> nodes, List<Integer> silent) {

    public Optional<NodeCertificates> of(int node) {
        return nodes.stream().filter(one -> one.node() == node).findFirst();
    }

    public ClusterCertificates without(Collection<Integer> ignored) {
        return new ClusterCertificates(
                nodes.stream().filter(one -> !ignored.contains(one.node())).toList(),
                silent.stream().filter(node -> !ignored.contains(node)).toList());
    }

    /** Returns why a node must not change to these certificates now; empty if that cuts off no node. */
    public List<String> obstacles(NodeCertificates next) {
        List<String> found = new ArrayList<>();
        silent.forEach(node -> found.add("node " + node + " does not respond, or runs an earlier release"));
        for (NodeCertificates other : without(List.of(next.node())).nodes) {
            String name = "node " + other.node();
            if (!other.isCurrent()) {
                found.add(name + " has not loaded its certificate files");
            } else if (!other.trusts(next)) {
                found.add(name + " does not trust " + String.join(" or ", next.issuers()));
            } else if (!next.trusts(other)) {
                found.add(name + " has its certificate from " + String.join(" and ", other.issuers()));
            }
        }
        return found;
    }

    /** Like {@link #obstacles}, for a renewal. It has to work while nodes are down, and must not bring back a removed CA. */
    public List<String> obstaclesToRenewal(NodeCertificates next) {
        List<String> found = new ArrayList<>(without(silent).obstacles(next));
        // A node that reaches none of the others may have missed a replacement.
        if (nodes.size() > 1 || (nodes.size() == 1 && silent.isEmpty())) {
            next.trusted().stream()
                    .filter(ca -> where(node -> node.trusted().contains(ca)).isEmpty())
                    .forEach(ca -> found.add("the token has " + ca + ", which no node trusts"));
        }
        return found;
    }

    /** Returns a warning for each complaint, and one while the replacement of a CA is unfinished. */
    public List<Finding> findings() {
        List<Finding> found = new ArrayList<>();
        nodes.stream().flatMap(node -> node.complaints().stream()).distinct().forEach(complaint -> {
            List<Integer> affected = where(node -> node.complaints().contains(complaint));
            found.add(warning(
                    "On " + Wording.nodes(affected) + ", " + complaint + ".",
                    "See docs/operate/certificates.md",
                    affected));
        });
        unfinishedReplacement().ifPresent(found::add);
        return found;
    }

    /** Describes the CAs that some node trusts, unless each of them is above the certificates of all nodes. */
    public Optional<Finding> unfinishedReplacement() {
        List<String> partlyUsed = nodes.stream()
                .flatMap(node -> node.trusted().stream())
                .distinct()
                .filter(ca -> nodes.stream().anyMatch(node -> !node.issuers().contains(ca)))
                .toList();
        // Nodes may also list each other's self-signed certificates.
        if (partlyUsed.isEmpty()
                || nodes.stream().anyMatch(node -> node.issuers().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(warning(
                "The nodes trust more than one CA. "
                        + partlyUsed.stream().map(this::describe).collect(Collectors.joining(" ")),
                "Finish the replacement; see docs/operate/certificates.md#replace-the-ca",
                where(node -> !Collections.disjoint(node.trusted(), partlyUsed))));
    }

    private String describe(String ca) {
        List<Integer> users = where(node -> node.issuers().contains(ca));
        return ca + " is trusted by "
                + Wording.nodes(where(node -> node.trusted().contains(ca))) + ", and used by "
                + (users.isEmpty() ? "no node that responds" : Wording.nodes(users)) + ".";
    }

    private List<Integer> where(Predicate<NodeCertificates> condition) {
        return nodes.stream().filter(condition).map(NodeCertificates::node).toList();
    }

    private static Finding warning(String text, String advice, List<Integer> affected) {
        return new Finding(Severity.WARNING, Finding.Kind.CERTIFICATE, text, advice, affected, List.of());
    }
}
