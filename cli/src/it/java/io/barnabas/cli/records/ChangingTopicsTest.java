package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Commands that wait for records while partitions and topics are created. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ChangingTopicsTest {

    @RegisterExtension
    static final ClusterFixture NODE = ClusterFixture.ofOneNode();

    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private static String[] words(String line) {
        return (line + " --brokers " + NODE.bootstrap()).split(" ");
    }

    private static void succeed(String input, String line) {
        Run run = Run.with(input, words(line));
        assertThat(run.exit()).as(line + ": " + run.err()).isZero();
    }

    /** A running command, whose output is closed at the word "stop". */
    private static final class Reader extends StringWriter {
        private final String line;
        private final StringWriter err = new StringWriter();
        private final Thread thread;

        Reader(String line) {
            this.line = line;
            thread = Thread.ofPlatform().daemon().start(() -> Run.of(this, err, words(line + " -f %s,")));
        }

        @Override
        public void flush() {
            if (toString().contains("stop")) {
                throw new IllegalStateException("closed");
            }
        }

        void awaitEnding(String records) {
            await().atMost(DEADLINE)
                    .untilAsserted(
                            () -> assertThat(toString()).as(line + ": " + err).endsWith(records));
        }
    }

    @Test
    void newPartitionsAreReadFromTheirFirstRecord() throws InterruptedException {
        succeed("", "topic create orders -p 1");
        List<Reader> readers = Stream.of(
                        "tail ^orders",
                        "consume orders -o end",
                        "consume orders -o end -g old",
                        "consume orders -o end -g new --protocol consumer")
                .map(Reader::new)
                .toList();
        Reader single = new Reader("consume orders -p 0");
        await().atMost(DEADLINE).until(() -> {
            succeed("ready", "produce orders");
            return readers.stream().allMatch(reader -> reader.toString().contains("ready"));
        });
        succeed("last", "produce orders");
        readers.forEach(reader -> reader.awaitEnding("last,"));

        succeed("", "topic add-partitions orders --total 2");
        succeed("added", "produce orders -p 1");
        readers.forEach(reader -> reader.awaitEnding("last,added,"));
        succeed("other", "produce orders-eu");
        readers.getFirst().awaitEnding("added,other,");

        // The readers' positions exist in the new topic too.
        succeed("", "topic delete orders --yes");
        succeed("", "topic create orders -p 1");
        String records = "first," + "more,".repeat(1_000);
        succeed(records.replace(',', '\n'), "produce orders");
        readers.forEach(reader -> reader.awaitEnding(records));
        single.awaitEnding(records);
        assertThat(single.toString()).doesNotContain("added");

        succeed("stop", "produce orders");
        for (Reader reader : Stream.concat(readers.stream(), Stream.of(single)).toList()) {
            assertThat(reader.thread.join(DEADLINE)).isTrue();
            assertThat(reader.err.toString()).containsOnlyOnce("deleted and created again");
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES)
    void anHttpStreamReadsAddedPartitionsAndBreaksWhenItsTopicIsDeleted() throws IOException, InterruptedException {
        succeed("", "topic create live -p 1");
        URI uri = URI.create(NODE.openConsole() + "/api/v1/records?topic=live&from=end&follow=1");
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> body = client.send(
                                HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            Iterator<String> records =
                    body.filter(line -> line.contains("\"value\"")).iterator();
            succeed("", "topic add-partitions live --total 2");
            succeed("added", "produce live -p 1");
            assertThat(records.next()).contains("added");

            succeed("", "topic delete live --yes");
            assertThatThrownBy(records::next).isInstanceOf(UncheckedIOException.class);
        }
    }
}
