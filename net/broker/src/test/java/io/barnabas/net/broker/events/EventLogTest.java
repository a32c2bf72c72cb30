package io.barnabas.net.broker.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.Event;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EventLogTest {

    @Test
    void aKindOverflowsOnlyForThePeriodBeforeItsOldestEvent() {
        AtomicLong nowMs = new AtomicLong();
        EventLog log = new EventLog(1, nowMs::incrementAndGet);
        log.record(Event.of(Event.Kind.NODE, "Nodes started", List.of("node 1"), ""));
        for (int i = 0; i < EventLog.MOST_OF_A_KIND + 10; i++) {
            log.record(Event.of(Event.Kind.SETTING, "Changed settings", List.of(), ""));
            log.publish();
        }

        assertThat(log.overflowingSince(0)).containsExactly(Event.Kind.SETTING);
        assertThat(log.overflowingSince(20)).isEmpty();
    }
}
