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
    @TestsPage("operate/benchmark.md")
    void twoSystemsAreCompared(Site site) throws IOException {
        Walk page = site.open("operate/benchmark.md");

        page.next("bench limit").replacing("--dir", "--seconds 1 --dir").on("node1");
        // The machines cannot reach Maven Central, so a second Barnabas takes Kafka's place.
        page.next("--rounds 1")
                .replacing("--rounds 1", "--rounds 1 --earlier /opt/barnabas")
                .on("node1");
        page.next("compare.html").skip("it runs for hours");
    }
}
