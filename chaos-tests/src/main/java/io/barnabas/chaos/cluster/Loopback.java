package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.Network;
import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import io.barnabas.cli.local.ReservedPorts;
import java.util.List;
import java.util.Optional;

/** A network with all nodes on 127.0.0.1, in which links cannot fail. */
final class Loopback implements Network {

    private static final int PORTS_PER_NODE = 3;

    private final String why;
    private final ReservedPorts ports;

    /** @param why the reason why network namespaces are not used */
    Loopback(int nodes, String why) {
        this.why = why;
        this.ports = ReservedPorts.successive(PORTS_PER_NODE * nodes);
    }

    @Override
    public boolean hasLinks() {
        return false;
    }

    @Override
    public String description() {
        return "all nodes on 127.0.0.1, so no network faults (" + why + ")";
    }

    @Override
    public String host(int node) {
        return "127.0.0.1";
    }

    @Override
    public int port(int node, int which) {
        return ports.first() + (node - 1) * PORTS_PER_NODE + which;
    }

    @Override
    public List<String> inside(int node, List<String> words) {
        return words;
    }

    @Override
    public void impose(Conditions conditions) {
        if (conditions.roundTripMs() > 0 || conditions.linkMbit() > 0) {
            throw new HostCommandException("the links cannot be slowed down: " + why);
        }
    }

    @Override
    public void set(Link link, Optional<LinkCondition> condition) {
        throw new UnsupportedOperationException("there is no " + link + " on the loopback");
    }

    @Override
    public void setDelay(Optional<Delay> delay) {
        throw new UnsupportedOperationException("there is no delay on the loopback");
    }

    @Override
    public void close() {
        ports.close();
    }
}
