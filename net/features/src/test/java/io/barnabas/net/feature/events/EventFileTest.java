package io.barnabas.net.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.Event;
import io.barnabas.net.broker.gossip.rules.SharedEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventFileTest {
    /** A line as the first release with events writes it. */
    private static final String RELEASED = """
            {"id":"1-a-1","timeMs":5,"lastMs":6,"kind":"topic","text":"Created topics","names":["größe"],"count":2,"cause":"why","user":"User:anna"}
            """;

    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("events.jsonl");
    }

    private List<Event> stored() throws IOException {
        SharedEntries<Event> entries = new SharedEntries<>(10);
        new EventFile(file(), entries).load();
        return entries.all();
    }

    @Test
    void aDamagedOrHalfWrittenLineCostsOnlyItsEvent() throws IOException {
        Files.writeString(file(), "null\n{}\n\0\0\n" + RELEASED + RELEASED.substring(0, 30));
        SharedEntries<Event> entries = new SharedEntries<>(10);
        EventFile events = new EventFile(file(), entries);
        events.load();
        entries.add(Event.of(Event.Kind.NODE, "Started", List.of(), "").recorded("next", 7));
        events.save();

        assertThat(Files.readString(file())).startsWith(RELEASED);
        assertThat(stored()).extracting(Event::sentence).containsExactly("Created topics: größe and 1 more", "Started");
    }

    @Test
    void theFileIsBoundedAndAFloodOfOneKindKeepsTheOthers() throws IOException {
        SharedEntries<Event> entries = new SharedEntries<>(10);
        EventFile events = new EventFile(file(), entries);
        entries.add(Event.of(Event.Kind.ACCESS, "Added ACLs", List.of(), "").recorded("first", 0));
        for (int n = 1; n <= 1_000; n++) {
            entries.add(
                    Event.of(Event.Kind.TOPIC, "x".repeat(5_000), List.of(), "").recorded("id" + n, n));
            if (n % 10 == 0) {
                events.save();
            }
        }

        assertThat(stored())
                .isEqualTo(entries.all())
                .hasSize(11)
                .extracting(Event::id)
                .contains("first", "id1000");
        assertThat(Files.size(file())).isLessThan(70_000);
    }
}
