package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.rules.history.LagSample;
import io.barnabas.chaos.rules.history.LagSample.Series;
import io.barnabas.chaos.run.load.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Asks a standby for its status and then for its ends, several times a second. */
final class LagSampler {

    private static final Duration PAUSE = Duration.ofMillis(300);

    private final Workers workers = new Workers("lag", 1);
    private final List<LagSample> samples = new CopyOnWriteArrayList<>();
    private volatile boolean inFault;

    /** Starts to take samples. */
    LagSampler(RoundSite standby, LinkCommands commands, LongSupplier clockMs) {
        // A standby that has lost a node may not answer. The log of the commands has the failure.
        workers.startSessions(
                PAUSE, IllegalStateException.class::isInstance, () -> sample(standby, commands, clockMs.getAsLong()));
    }

    private void sample(RoundSite standby, LinkCommands commands, long askedMs) {
        LinkCommands.Status status = commands.status(standby);
        Map<TopicPartition, Long> ends = standby.ends(StandbyTopics.allPartitions());
        String idle = StandbyTopics.IDLE.topic();
        Map<TopicPartition, Long> idleEnds = ends.entrySet().stream()
                .filter(end -> end.getKey().topic().equals(idle))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        boolean troubled = inFault;
        samples.add(new LagSample(
                troubled ? Series.LINK_IN_FAULT : Series.LINK,
                askedMs,
                status.lagMs().orElse(-1),
                ends));
        samples.add(new LagSample(
                troubled ? Series.IDLE_IN_FAULT : Series.IDLE,
                askedMs,
                status.lagMs(idle).orElse(-1),
                idleEnds));
    }

    void noteFault() {
        inFault = true;
    }

    /** Returns the samples so far, and abandons the one under way. */
    List<LagSample> stop() {
        List<LagSample> taken = List.copyOf(samples);
        workers.interrupt();
        return taken;
    }
}
