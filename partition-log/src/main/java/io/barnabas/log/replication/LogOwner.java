package io.barnabas.log.replication;

/** Passes a log's notifications on to the replica's driver, and lists the replica for the periodic work. */
record LogOwner(LocalReplica replica, ChangedReplicas.Flag written) implements ReplicaLog.Owner {
    @Override
    public void flushed(long startOffset, long endOffset, int truncations) {
        written.set();
        replica.post(running -> running.flushed(startOffset, endOffset, truncations));
    }

    @Override
    public void wake() {
        replica.lane().wake();
    }

    @Override
    public void failed(String reason, Throwable cause) {
        replica.failures().failToWrite(reason, cause);
    }

    @Override
    public void runInOrder(Runnable task) {
        replica.onLane(running -> running.runInOrderUnlessStopped(task));
    }

    @Override
    public long highWatermark() {
        return replica.highWatermark();
    }

    @Override
    public boolean hasReaders() {
        return replica.hasReaders();
    }
}
