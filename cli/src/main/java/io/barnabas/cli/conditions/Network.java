package io.barnabas.cli.conditions;

import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.conditions.rules.Delay;
import io.barnabas.cli.conditions.rules.Link;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.util.List;
import java.util.Optional;

/** The addresses of a cluster's nodes, and the links between them. */
public interface Network extends AutoCloseable {

    /** Returns whether faults can be imposed on links. */
    boolean hasLinks();

    /** Returns a description for the user. */
    String description();

    /** Returns the IP address of a node. */
    String host(int node);

    /** Returns the port of a node's listener: 0 is for clients, 1 and 2 are for other nodes. */
    int port(int node, int which);

    /** Returns the command line that runs a command in a node's network. */
    List<String> inside(int node, List<String> words);

    /**
     * Gives the links between the nodes their round trip and rate, in place of those from before.
     *
     * @throws HostCommandException when the host does not allow it
     */
    void impose(Conditions conditions);

    /** Sets the condition of a link; empty means healthy. */
    void set(Link link, Optional<LinkCondition> condition);

    /** Delays and drops the packets of all nodes and clients; empty ends that. */
    void setDelay(Optional<Delay> delay);

    /** Removes the network. The processes in it must have ended. */
    @Override
    void close();
}
