package io.barnabas.chaos.run.standby;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.rules.history.LagSample;
import io.barnabas.chaos.rules.history.LagSample.Series;
import io.barnabas.chaos.run.LinkOperator;
import io.barnabas.chaos.run.Terminal;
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
    LagSampler(RoundSite standby, LinkOperator link, LongSupplier clockMs) {
        // A standby that has lost a node may not answer. The log of the commands has the failure.
        workers.startSessions(
                PAUSE, IllegalStateException.class::isInstance, () -> sample(standby, link, clockMs.getAsLong()));
    }

    private void sample(RoundSite standby, LinkOperator link, long askedMs) throws InterruptedException {
        JsonNode status = link.status(" --output json", Terminal.Wait.NEVER).requiredJson();
        Map<TopicPartition, Long> ends = standby.ends(RoundClients.PARTITIONS);
        String idle = RoundClients.IDLE.name();
        Map<TopicPartition, Long> idleEnds = ends.entrySet().stream()
                .filter(end -> end.getKey().topic().equals(idle))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        boolean troubled = inFault;
        samples.add(new LagSample(troubled ? Series.LINK_IN_FAULT : Series.LINK, askedMs, lagMs(status), ends));
        samples.add(
                new LagSample(troubled ? Series.IDLE_IN_FAULT : Series.IDLE, askedMs, lagMs(status, idle), idleEnds));
    }

    /** Returns the lag of a link or a topic, or -1 if it is unknown. */
    private static long lagMs(JsonNode status) {
        return status.required("lagMs").asLong(-1);
    }

    private static long lagMs(JsonNode status, String topic) {
        for (JsonNode one : status.required("topics")) {
            if (one.required("name").asText().equals(topic)) {
                return lagMs(one);
            }
        }
        return -1;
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
