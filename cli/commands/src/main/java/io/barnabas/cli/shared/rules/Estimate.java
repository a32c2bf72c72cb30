package io.barnabas.cli.shared.rules;

import io.barnabas.net.common.text.CatchUp;
import java.time.Duration;
import java.util.Optional;

/** Estimates the time that some work still takes, from the speed at which its remainder shrinks. */
public final class Estimate {

    private CatchUp catchUp = new CatchUp();
    private Work last = Work.ofBytes(0, 0);

    /** Adds an observation. Times must not decrease. */
    public void observe(long nowMs, Work work) {
        if (work.done() < last.done()) {
            // A copy has begun again, so the earlier samples would understate the speed.
            catchUp = new CatchUp();
        }
        last = work;
        catchUp.observe(nowMs, work.remaining());
    }

    /** Returns the time left in whole seconds; empty at the beginning, at the end, and while the remainder does not shrink. */
    public Optional<Duration> timeLeft() {
        return catchUp.trend().timeLeft();
    }

    /** Returns the last observation in words, such as "40 %, 1.2 GB of 3.0 GB, about 20 seconds left". */
    public String inWords() {
        return last.inWords()
                + (last.remaining() == 0 ? "" : ", " + catchUp.trend().inWords());
    }
}
