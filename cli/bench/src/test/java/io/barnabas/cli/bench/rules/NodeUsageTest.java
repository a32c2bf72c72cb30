package io.barnabas.cli.bench.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeUsageTest {

    private static final String STATUS = """
            Name:\tjava
            VmHWM:\t  900000 kB
            VmRSS:\t  500000 kB
            RssAnon:\t  400000 kB
            RssFile:\t  100000 kB
            Threads:\t71
            """;

    @Test
    void theStatusOfAProcessIsRead() {
        assertThat(NodeUsage.of(1.5, STATUS)).contains(new NodeUsage(1.5, 512, 409.6, 71, 0, 0, 0));
    }

    @Test
    void aStatusWithoutMemoryIsNotTakenForNothing() {
        assertThat(NodeUsage.of(1, "Name:\tjava\nState:\tZ (zombie)\nThreads:\t1\n"))
                .isEmpty();
    }

    @Test
    void processorTimeIsToldByTheGigabyte() {
        NodeUsage before = new NodeUsage(10, 100, 90, 50, 1, 3_000, 0);
        NodeUsage after = new NodeUsage(14, 200, 180, 60, 1.5, 4_000, 0).plus(new NodeUsage(2, 1, 1, 1, 0.5, 2_000, 0));

        assertThat(after.since(before, 500_000_000))
                .extracting(Figure::value)
                .containsExactly(6.0, 201.0, 181.0, 61.0, 12.0, 2.0, 6.0);
    }

    @Test
    void threadsTellOfCompilingAndOfSwitches() {
        String switches = "voluntary_ctxt_switches:\t40\nnonvoluntary_ctxt_switches:\t7\n";

        NodeUsage usage = NodeUsage.NONE
                .withThread("Name:\tC2 CompilerThre\n" + switches, "2500000000 12 9\n")
                .withThread("Name:\tlog-disk-1\n" + switches, "9000000000 12 9\n");

        assertThat(usage.compilingSeconds()).isEqualTo(2.5);
        assertThat(usage.switches()).isEqualTo(80);
    }
}
