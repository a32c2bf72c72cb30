package io.barnabas.cli.bench.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AllocationsTest {

    private static String thread(int id, String allocated) {
        return "\"worker\" #3 [" + id + "] prio=5 os_prio=0 cpu=9.1ms elapsed=1.2s allocated=" + allocated
                + " defined_classes=7 tid=0x00007f nid=" + id + " runnable  [0x00007f]\n\tat Main.run(Main.java:1)\n";
    }

    @Test
    void threadsThatEndOrStartDoNotDistortTheSum() {
        Allocations before = Allocations.parse(thread(11, "1024K") + thread(12, "500M"));
        Allocations after = Allocations.parse(thread(11, "101M") + thread(13, "24B"));

        assertThat(after.since(before)).isEqualTo((100L << 20) + 24);
    }
}
