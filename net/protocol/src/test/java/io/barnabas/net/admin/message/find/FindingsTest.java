package io.barnabas.net.admin.message.find;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.find.Findings.Reason;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FindingsTest {

    @Test
    void offsetsDecideWithinAPartitionAndTimestampsBetweenThem() {
        Findings merged = partition(0, 1, 30, 90, 10).merge(partition(1, 1, 50, 20), 10);

        assertThat(places(merged)).containsExactly("1:1", "0:2", "0:1", "1:0", "0:0");
        assertThat(merged.omissions()).isEmpty();
        assertThat(merged.cursor()).isEmpty();
    }

    @Test
    void theSearchContinuesAtTheRecordsThatAreLeftOut() {
        Findings merged = partition(0, 1, 30, 10).merge(partition(1, 1, 20), 1);

        assertThat(places(merged)).containsExactly("0:1");
        assertThat(merged.cursor()).contains("0:1,1:1");
        assertThat(merged.matchedPartitions()).containsExactly(0, 1);
        assertThat(merged.mayLackNewer()).isFalse();
    }

    @Test
    void anAnswerHasALimitInBytes() {
        Findings merged = partition(0, Findings.MAX_BYTES, 30).merge(partition(1, 1, 20), 10);

        assertThat(places(merged)).containsExactly("0:0");
        assertThat(merged.omissions()).extracting(Findings.Omission::reason).containsExactly(Reason.LIMIT);
    }

    @Test
    void aPartitionThatWasNotSearchedMayHaveNewerRecords() {
        Findings merged = partition(0, 1, 30)
                .merge(Findings.failed(Map.of(1, Cursor.END, 2, 7L), Reason.NO_LEADER, "no leader"), 1);

        assertThat(merged.mayLackNewer()).isTrue();
        assertThat(merged.omissions().getFirst().inWords()).isEqualTo("partitions 1, 2: no leader");
        assertThat(Cursor.parse(merged.cursor().orElseThrow())).isEqualTo(Map.of(1, Cursor.END, 2, 7L));
    }

    /** Returns a finished partition with matches of these timestamps, from the highest offset down to 0. */
    private static Findings partition(int partition, int valueBytes, long... timestamps) {
        List<Match> matches = IntStream.range(0, timestamps.length)
                .mapToObj(i -> new Match(
                        partition,
                        timestamps.length - 1 - i,
                        timestamps[i],
                        0,
                        null,
                        new byte[valueBytes],
                        List.of(),
                        false))
                .toList();
        return new Findings(matches, List.of(new Findings.Partition(partition, 0, true, false, null)), 0, 0, List.of());
    }

    private static List<String> places(Findings findings) {
        return findings.records().stream()
                .map(match -> match.partition() + ":" + match.offset())
                .toList();
    }
}
