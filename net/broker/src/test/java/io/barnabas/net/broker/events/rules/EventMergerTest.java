package io.barnabas.net.broker.events.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.Event;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventMergerTest {
    private static Event at(long ms, Event.Kind kind, String text, String name, String cause) {
        return Event.of(kind, text, List.of(name), cause).recorded("id" + ms, ms);
    }

    @Test
    void aThousandElectionsWithOneCauseAreOneEvent() {
        List<Event> events = IntStream.range(0, 2_000)
                .mapToObj(n -> at(n, Event.Kind.ELECTION, "Elected", "t:" + n, "node " + n % 2))
                .toList();

        assertThat(EventMerger.of(events))
                .extracting(Event::sentence)
                .containsExactly(
                        "Elected: t:0, t:2, t:4, t:6, t:8 and 995 more",
                        "Elected: t:1, t:3, t:5, t:7, t:9 and 995 more");
    }

    @Test
    void anotherUserALaterTimeOrAChangeInBetweenBeginsANewEvent() {
        List<Event> events = List.of(
                at(0, Event.Kind.ACCESS, "Added", "a", "").by("User:anna"),
                at(1, Event.Kind.ACCESS, "Removed", "a", "").by("User:anna"),
                at(2, Event.Kind.ACCESS, "Added", "a", "").by("User:anna"),
                at(3, Event.Kind.ACCESS, "Added", "a", "").by("User:ben"),
                at(60_000, Event.Kind.ACCESS, "Added", "a", "").by("User:ben"));

        assertThat(EventMerger.of(events)).isEqualTo(events);
    }
}
