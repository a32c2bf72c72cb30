package io.barnabas.metadata;

/** The quorum's leader has refused a heartbeat, because this node is too far behind in the metadata log. */
public final class NodeBehindException extends Exception {

    private static final long serialVersionUID = 1L;

    public NodeBehindException(String message) {
        super(message);
    }
}
