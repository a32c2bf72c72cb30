package io.barnabas.net.broker;

/** A broker that can also send requests to the nodes. */
public interface PeerAccess extends BrokerView {

    /** Sends requests to other nodes. */
    Peers peers();
}
