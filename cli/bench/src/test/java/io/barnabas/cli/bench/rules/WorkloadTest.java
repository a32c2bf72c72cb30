package io.barnabas.cli.bench.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadTest {

    private static Workload parse(String text) {
        return Workload.parse(text, Map.of());
    }

    @Test
    void aKindComesWithItsDefaults() {
        Workload produce = parse("produce");

        assertThat(produce.kind()).isEqualTo(Workload.Kind.PRODUCE);
        assertThat(produce.integer("size")).isEqualTo(1_000);
        assertThat(produce.number("rate")).isEqualTo(-1);
        assertThat(produce.text("acks")).isEqualTo("all");
    }

    @Test
    void shortNamesStandForParameters() {
        assertThat(parse("produce-small").integer("size")).isEqualTo(100);
        assertThat(parse("end-to-end-1000").number("rate")).isEqualTo(1_000);
        assertThat(parse("end-to-end").number("rate")).isEqualTo(300);
    }

    @Test
    void workloadsOfTheOpenMessagingBenchmarkHaveItsParameters() {
        Workload workload = parse("omb:1-topic-16-partitions-1kb:rate=5000");

        assertThat(workload.kind()).isEqualTo(Workload.Kind.END_TO_END);
        assertThat(workload.name()).isEqualTo("omb:1-topic-16-partitions-1kb:rate=5000");
        assertThat(workload.parameters())
                .containsAllEntriesOf(Map.of("partitions", "16", "size", "1024", "rate", "5000", "linger", "1"));
        assertThat(parse("omb:1-topic-1-partition-100b").parameters())
                .containsAllEntriesOf(Map.of("partitions", "1", "size", "100", "rate", "50000"));
    }

    @Test
    void valuesInTheTextOverrideCommonValues() {
        Map<String, String> changed = Map.of("records", "10", "kills", "2");

        assertThat(Workload.parse("produce:size=7:records=99", changed).parameters())
                .containsEntry("size", "7")
                .containsEntry("records", "99")
                .doesNotContainKey("kills");
        assertThat(Workload.parse("scan", changed).integer("records")).isEqualTo(10);
        assertThat(Workload.parse("failover", changed).integer("kills")).isEqualTo(2);
    }

    @Test
    void produceIsMultipliedAndOthersAreNot() {
        assertThat(Workload.parseAll(
                        List.of("produce", "produce-small", "produce:partitions=2", "scan"),
                        List.of(1, 6),
                        List.of(100, 1_000),
                        Map.of()))
                .extracting(Workload::name)
                .containsExactly(
                        "produce:partitions=1:size=100",
                        "produce:partitions=1:size=1000",
                        "produce:partitions=6:size=100",
                        "produce:partitions=6:size=1000",
                        "produce-small:partitions=1",
                        "produce-small:partitions=6",
                        "produce:partitions=2:size=100",
                        "produce:partitions=2:size=1000",
                        "scan");
    }

    @Test
    void theUsualWorkloadsAreTimedAndEndWithTheFailovers() {
        List<Workload> usual = Workload.parseAll(List.of(Workload.USUAL.split(",")), List.of(), List.of(), Map.of());

        assertThat(usual.subList(0, 7)).allMatch(workload -> workload.integer("seconds") == 60);
        assertThat(usual)
                .extracting(workload -> workload.kind().toString())
                .contains("encoded", "compacted", "commits", "committing-consumers", "transactions", "queue");
        assertThat(usual.subList(usual.size() - 2, usual.size()))
                .extracting(workload -> workload.text("fault"))
                .containsExactly("freeze", "kill");
    }

    @Test
    void twoValuesMakeAPair() {
        List<Workload> all =
                Workload.parseAll(List.of("encoded:lanes=1/8:size=9", "encoded"), List.of(), List.of(), Map.of());

        assertThat(ComparePlan.groups(all))
                .map(group -> group.stream().map(Workload::name).toList())
                .containsExactly(List.of("encoded:lanes=1:size=9", "encoded:lanes=8:size=9"), List.of("encoded"));
        assertThat(all).extracting(workload -> workload.shape().lanes()).containsExactly(1, 8, 0);
    }

    @Test
    void conditionsOfAWorkloadOverrideTheCommonOnesAndNeedNoOtherCluster() {
        Map<String, String> common = Map.of("fsync-ms", "2", "round-trip-ms", "1");
        Workload far = Workload.parse("commits:round-trip-ms=80", common);

        assertThat(far.conditions().text()).isEqualTo("round-trip-ms=80 fsync-ms=2");
        assertThat(far.shape())
                .isEqualTo(Workload.parse("burst", common).shape())
                .isNotEqualTo(parse("burst").shape());
    }

    @Test
    void aWorkloadThatCountsWaitsGetsTheShortestWarmUpUnlessItNamesALimit() {
        Map<String, String> common = Map.of("warm-up", "2", "warm-up-limit", "60");

        assertThat(Stream.of("commits", "commits:fsync-ms=1", "commits:fsync-ms=1:warm-up-limit=9"))
                .map(text -> Workload.parse(text, common).warmUp().longest().toSeconds())
                .containsExactly(60L, 2L, 9L);
    }

    @Test
    void aProducerAtAFixedRateDoesNotLinger() {
        assertThat(Stream.of("produce", "produce:rate=100", "produce:rate=100:linger=3", "end-to-end"))
                .map(text -> parse(text).integer("linger"))
                .containsExactly(5, 0, 3, 0);
    }

    @Test
    void shorteningNeverLengthens() {
        assertThat(parse("produce").shortenedTo(Duration.ofSeconds(20)).integer("seconds"))
                .isEqualTo(20);
        assertThat(parse("produce:seconds=5")
                        .shortenedTo(Duration.ofSeconds(20))
                        .integer("seconds"))
                .isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fly",
                "produce:size",
                "produce:colour=1",
                "produce:size=big",
                "start:size=1",
                "produce:keyed=1",
                "commits:groups=0",
                "commits:client=raw",
                "catch-up:record-percent=90",
                "join:commit-percent=0",
                "commits:client=plain:in-turn=true",
                "commits:fsync-ms=-1",
                "commits:bucket-ms=1",
                "commits:nodes=0",
                "commits:kafka=sync",
                "encoded:lanes=1/1",
                "failover:nodes=1",
                "failover:fault=stop"
            })
    void anInvalidWorkloadIsReported(String text) {
        assertThatThrownBy(() -> Workload.parseAll(List.of(text), List.of(), List.of(), Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"encoded:lanes=1/2/3", "encoded:lanes=1/2:size=3/4"})
    void tooManyValuesAreReportedAsTyped(String text) {
        assertThatThrownBy(() -> Workload.parseAll(List.of(text), List.of(), List.of(), Map.of()))
                .hasMessageStartingWith("'" + text + "' has too many values");
    }
}
