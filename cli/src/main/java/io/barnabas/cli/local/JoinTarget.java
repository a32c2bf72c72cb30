package io.barnabas.cli.local;

import io.barnabas.cli.secure.JoinToken;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.net.admin.report.NodeContact;
import io.barnabas.net.common.config.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/**
 * A running node through which a new one joins a cluster.
 *
 * @param address where it listens to clients
 * @param contact where it listens to other nodes
 * @param ownAddress the IP address from which this machine has reached it
 */
public record JoinTarget(HostPort address, NodeContact contact, String clusterId, String ownAddress) {

    /**
     * Asks the node at an address how to join.
     *
     * @param token the join token, for a secure cluster
     * @throws CommandFailedException when there is no such node, with the likely cause
     */
    public static JoinTarget at(HostPort address, Optional<JoinToken> token, Duration timeout) {
        try (Socket socket = new Socket()) {
            connect(socket, address, timeout);
            String own = socket.getLocalAddress().getHostAddress();
            NodeContact contact = NodeContact.ask(
                            token.isPresent() ? token.get().encrypt(socket) : socket)
                    .orElseThrow(() -> new CommandFailedException(
                            address + " is a Kafka broker or a node of an earlier release; upgrade the cluster first"));
            String clusterId = token.map(JoinToken::clusterId)
                    .or(contact::clusterId)
                    .orElseThrow(() -> new CommandFailedException("clients of the cluster at " + address
                            + " authenticate without TLS; add the node with 'barnabas quorum format"
                            + " --cluster-id'"));
            return new JoinTarget(address, contact, clusterId, own);
        } catch (IOException e) {
            throw new CommandFailedException(
                    token.isPresent()
                            ? address + " does not accept the join token: its cluster is not secure, or the"
                                    + " token is for a different cluster (" + Failures.line(e) + ")"
                            : address + " is not the client port of a cluster without TLS. For a secure"
                                    + " cluster, add --token or --token-file with the token from 'barnabas"
                                    + " quorum join-token'",
                    e);
        }
    }

    private static void connect(Socket socket, HostPort address, Duration timeout) {
        try {
            socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            socket.connect(new InetSocketAddress(address.host(), address.port()), socket.getSoTimeout());
        } catch (IOException e) {
            throw new CommandFailedException(
                    "no node answers at " + address + " (" + Failures.line(e) + "). "
                            + (address.isLoopback()
                                    ? "Start the cluster first, or specify another of its nodes"
                                    : "A cluster that was started without --host listens only on"
                                            + " loopback, so other machines cannot join it. " + remedy(address.host())),
                    e);
        }
    }

    private static String remedy(String host) {
        return "Stop it, and start it again with 'barnabas start --host " + host + " --insecure'; its data is kept";
    }

    /** Refuses a site that the cluster's nodes could not reach, or from which they could not be reached. */
    void requireReachable(Site site, boolean secure) {
        boolean isOnLoopback =
                HostPort.parse(contact.address()).filter(HostPort::isLoopback).isPresent();
        if (isOnLoopback && !site.isLoopback()) {
            throw new CommandFailedException("the nodes of the cluster at " + address
                    + " talk to each other on loopback ("
                    + contact.address() + "), so only nodes on the same machine and without --host can join it. "
                    + remedy("HOST"));
        }
        if (!isOnLoopback && site.isLoopback()) {
            throw new CommandFailedException("the nodes of the cluster at " + address
                    + " could not reach a node on loopback. To use this machine's address, add --host " + ownAddress
                    + (secure ? ", with a join token for that host" : " --insecure"));
        }
    }
}
