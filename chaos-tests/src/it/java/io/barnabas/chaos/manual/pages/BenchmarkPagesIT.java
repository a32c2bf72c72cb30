package io.barnabas.chaos.manual.pages;

import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("manual")
@ExtendWith(SiteExtension.class)
class BenchmarkPagesIT {

    @Test
    @TestsPage("evidence/benchmarks.md#repeat-the-comparison")
    void twoSystemsAreCompared(Site site) throws IOException {
        Walk page = site.open("evidence/benchmarks.md#repeat-the-comparison");

        // The full comparison runs for hours. The machines cannot reach Maven Central, so a second Barnabas takes
        // Kafka's place.
        String shortRun = "--workloads end-to-end-1000 --rounds 1 --seconds 5 --warm-up 0 --floor-seconds 0";
        page.next("compare.html")
                .replacing("--html", shortRun + " --earlier /opt/barnabas --html")
                .on("node1");

        site.machine("node1").run("grep end-to-end-1000 compare.html; grep end-to-end-1000 compare.json");
    }
}
