package io.barnabas.net.broker.objectstore;

/**
 * The object that an overtaken cluster leaves in {@link #DIRECTORY}. The owner deletes nothing while there is one.
 *
 * @param nodes addresses of the overtaken cluster's nodes; at least that of the writer
 * @param ownedUntilMs the time of its last renewal
 * @param wasRunning whether it had renewed since its start, so that it is not an old copy
 */
public record OwnerObjection(String nodes, long ownedUntilMs, boolean wasRunning) {

    public static final String DIRECTORY = "objections/";
}
