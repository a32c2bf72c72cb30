package io.barnabas.log;

import java.io.IOException;
import java.util.OptionalLong;

/** The metadata quorum's part of tiering for one partition, in memory. */
final class MemoryLogStarts implements TieredLogStarts {
    private volatile OptionalLong start = OptionalLong.empty();
    private volatile boolean isAway;
    private volatile boolean isRepaired;

    private volatile long rivalGivenUpMs;

    @Override
    public boolean allowsWithheldTrims() {
        return true;
    }

    void giveUpRival() {
        rivalGivenUpMs = Long.MAX_VALUE;
    }

    @Override
    public long rivalGivenUpMs() {
        return rivalGivenUpMs;
    }

    void away(boolean isAway) {
        this.isAway = isAway;
    }

    boolean isRepaired() {
        return isRepaired;
    }

    @Override
    public OptionalLong known(String directory, int partition) {
        return start;
    }

    @Override
    public void catchUp() throws IOException {
        if (isAway) {
            throw new IOException("the quorum is away");
        }
    }

    @Override
    public synchronized void report(String directory, int partition, Report report) throws IOException {
        catchUp();
        start = OptionalLong.of(Math.max(start.orElse(0), report.startOffset()));
        isRepaired |= report.isRepaired();
    }
}
