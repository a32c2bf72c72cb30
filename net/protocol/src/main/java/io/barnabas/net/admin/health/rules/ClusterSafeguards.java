package io.barnabas.net.admin.health.rules;

import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The safeguards of all registered nodes, with the rules for the steps that secure them. Each step ends with a restart, so it needs
 * all nodes.
 *
 * @param silent the nodes that are down, do not respond, or run an earlier release
 * @param hasAdmin whether the user admin exists
 */
public record ClusterSafeguards(List<NodeSafeguards> nodes, List<Integer> silent, boolean hasAdmin) {

    /** Returns why a node must not restart with its keys now. */
    public List<String> obstaclesToPreparing() {
        List<String> found = new ArrayList<>(absences());
        if (hasAdmin
                && nodes.stream().noneMatch(NodeSafeguards::isAdminSuperUser)
                && nodes.stream().anyMatch(node -> !node.missing().contains(Safeguard.ACLS))) {
            found.add("the user admin is restricted by ACLs, and would become a super user; if you want that, add it to"
                    + " super.users of a node and restart that node, or else remove the user");
        }
        return found;
    }

    /** Returns why a node must not connect with TLS yet. */
    public List<String> obstaclesToEncrypting() {
        List<String> found = new ArrayList<>(absences());
        where(node -> !node.isPrepared())
                .forEach(node -> found.add("node " + node + " has not restarted after --create or --accept"));
        return found;
    }

    /** Returns why a node must not refuse other nodes without TLS yet. */
    public List<String> obstaclesToFinishing() {
        List<String> found = obstaclesToEncrypting();
        where(node -> node.isPrepared() && node.missing().contains(Safeguard.TLS_TO_NODES))
                .forEach(node -> found.add("node " + node + " has not restarted after --encrypt"));
        if (found.isEmpty() && !hasProvedLogin()) {
            found.add(
                    "no super user has logged in within the last hour, or since the restarts, so you could be locked out; run"
                            + " 'barnabas status' with the login of admin. If that fails, repeat --create on the first machine");
        }
        return found;
    }

    /** Whether an administrator is known to have a working login. A node that has finished has checked that, and has restarted since. */
    public boolean hasProvedLogin() {
        return nodes.stream().anyMatch(node -> node.hasSeenSuperUser() || node.isSecure());
    }

    /** Returns the clients that the last step would cut off, unless they have been gone for a time. A restart forgets clients. */
    public List<String> clientsAtRisk(Duration idle) {
        List<String> found = new ArrayList<>(nodes.stream()
                .flatMap(node -> node.uses().stream())
                .filter(use -> use.idleMs() <= idle.toMillis())
                .sorted(Comparator.comparingLong(NodeSafeguards.OpenUse::idleMs))
                .map(NodeSafeguards.OpenUse::text)
                .distinct()
                .toList());
        nodes.stream()
                .filter(node -> !node.isSecure() && node.uptimeMs() < idle.toMillis())
                .forEach(node -> found.add("node " + node.node() + " knows only the clients since its start, "
                        + Words.duration(Duration.ofMillis(node.uptimeMs())) + " ago"));
        return found;
    }

    /** Says what the operator has to do next, given what the file of one node now leaves open. */
    public String nextStep(int node, Set<Safeguard> missing, List<String> openListeners) {
        List<Integer> unprepared = where(one -> !one.isPrepared());
        List<Integer> unencrypted = where(one -> one.missing().contains(Safeguard.TLS_TO_NODES));
        List<Integer> open = where(one -> !one.isSecure());
        if (!where(one -> one.isPrepared()
                        && Set.copyOf(one.missing()).equals(missing)
                        && one.openListeners().equals(openListeners))
                .contains(node)) {
            return "Restart this node, and wait until it is ready before you go on";
        } else if (!silent.isEmpty()) {
            return "Next, start " + Wording.nodes(silent);
        } else if (!unprepared.isEmpty()) {
            return "Next, use --request, --sign and --accept for " + Wording.nodes(unprepared);
        } else if (!unencrypted.isEmpty()) {
            return "Next, use --encrypt on " + Wording.nodes(unencrypted);
        }
        return open.isEmpty()
                ? "The cluster is secure"
                : "Next, move the clients to the secure listener, and use --finish on " + Wording.nodes(open);
    }

    private List<String> absences() {
        return silent.stream()
                .map(node -> "node " + node + " does not respond, or runs an earlier release")
                .toList();
    }

    public List<Integer> where(Predicate<NodeSafeguards> condition) {
        return nodes.stream().filter(condition).map(NodeSafeguards::node).toList();
    }
}
