package io.barnabas.log.journal;

/** A clock that moves only by pauses, such as those of a simulated disk. */
public class ManualClock implements DiskThreads.Clock {

    private long nowNs;

    @Override
    public long nanos() {
        return nowNs;
    }

    @Override
    public void pause(long nanos) {
        nowNs += nanos;
    }
}
