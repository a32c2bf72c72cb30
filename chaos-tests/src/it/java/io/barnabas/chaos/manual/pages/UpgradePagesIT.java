package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Commands;
import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the pages on upgrades. The previous release is this build with one feature level less, which is enough for the
 * commands and their output. {@code .ci/run upgrade} tests the formats against a real earlier release.
 */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class UpgradePagesIT {

    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final String NEWEST_LEVEL = "FeatureLevels.NEWEST";

    @Test
    @TestsPage({"operate/upgrade.md#steps", "operate/upgrade.md#roll-back"})
    void aNodeGoesBackAndThenAllAreUpgraded(Site site) throws IOException {
        installPreviousRelease(site);
        site.cluster("", NODES);
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create orders --partitions 3 -r 3; seq 100 | barnabas produce orders");

        Walk upgrade = site.open("operate/upgrade.md#steps");
        Replacement install = new Replacement(
                site,
                upgrade.next("/opt/barnabas.previous"),
                upgrade.next("/health/ready").repeated());
        install.on("node1");
        assertThat(node1.run("barnabas upgrade status")).contains("under way");

        Commands rollBack = site.open("operate/upgrade.md#roll-back").next("/opt/barnabas.previous");
        new Replacement(site, rollBack, install.check()).on("node1");
        assertThat(node1.run("barnabas upgrade status")).contains("finished");

        NODES.forEach(install::on);
        upgrade.next("upgrade status").on("node1");
        upgrade.next("upgrade finish").on("node1");
        node1.await("barnabas upgrade status | grep finished");
        assertThat(node1.run("barnabas partition tail orders --from beginning --no-follow")
                        .lines())
                .hasSize(100);

        node1.stop();
        assertThat(node1.run("! /opt/barnabas.previous/bin/barnabas node start --config " + Machine.SETTINGS))
                .contains("belongs to a newer release of Barnabas");
    }

    /** The steps of a page that replace the release on one machine. */
    private record Replacement(Site site, Commands install, Commands check) {

        void on(String machine) {
            site.machine(machine).stop();
            install.on(machine);
            site.machine(machine).startNode();
            check.on(machine);
        }
    }

    /** Puts this build's archive into each home directory, and the previous release into {@code /opt/barnabas}. */
    private static void installPreviousRelease(Site site) throws IOException {
        Machine builder = site.machine("node1");
        // The level is a constant, which the compiler has copied into each class that reads it.
        for (String module : List.of("metadata-quorum", "net/protocol", "net/broker", "net/features", "net/node")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String source = Files.readString(file);
                    if (source.contains(NEWEST_LEVEL)) {
                        builder.write(
                                "sources/" + file.getFileName(),
                                source.replace(NEWEST_LEVEL, "(" + NEWEST_LEVEL + " - 1)"));
                    }
                }
            }
        }
        // The launcher puts the jar of the metadata quorum first on the class path.
        builder.run("""
                $JAVA_HOME/bin/javac -J-XX:TieredStopAtLevel=1 -parameters -proc:none -cp '/opt/barnabas/lib/*' -d classes sources/*
                cp /opt/barnabas/lib/metadata-quorum-*.jar /mnt/shared
                $JAVA_HOME/bin/jar --update --file /mnt/shared/metadata-quorum-*.jar -C classes .
                """);
        for (String name : NODES) {
            site.machine(name).run("""
                    tar -czf barnabas-new.tar.gz -C /opt barnabas
                    libraries=$(readlink /opt/barnabas/lib)
                    rm /opt/barnabas/lib
                    mkdir /opt/barnabas/lib
                    ln -s "$libraries"/*.jar "$libraries"/native /opt/barnabas/lib
                    ln -sf /mnt/shared/metadata-quorum-*.jar /opt/barnabas/lib
                    """);
        }
    }
}
