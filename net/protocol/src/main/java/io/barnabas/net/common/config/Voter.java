package io.barnabas.net.common.config;

import java.util.Optional;

/**
 * One entry of {@code quorum.voters}: {@code ID@host:port}.
 *
 * @param nodeId the voter's {@code node.id}
 * @param address the address at which other nodes reach its metadata Raft server
 */
public record Voter(int nodeId, HostPort address) {

    /** Parses {@code ID@host:port}; empty when the text has another form. */
    public static Optional<Voter> parse(String text) {
        int at = text.indexOf('@');
        if (at < 1 || !text.substring(0, at).matches("\\d{1,9}")) {
            return Optional.empty();
        }
        int nodeId = Integer.parseInt(text.substring(0, at));
        return HostPort.parse(text.substring(at + 1)).map(address -> new Voter(nodeId, address));
    }

    @Override
    public String toString() {
        return nodeId + "@" + address;
    }
}
