package io.barnabas.log.journal;

import io.barnabas.log.FlushMode;
import java.util.OptionalLong;

/** Gives a simulated disk the real {@link DiskDelays}. */
public final class SampledDisk {

    private final DiskDelays delays = new DiskDelays(FlushMode.SYNC);

    /** Takes a sample, given the number of the write that is under way. */
    public void sample(OptionalLong write) {
        delays.sample(write.orElse(DiskDelays.IDLE));
    }

    public DiskDelays delays() {
        return delays;
    }
}
