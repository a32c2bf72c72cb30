package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Block;
import io.barnabas.chaos.manual.site.Machine;
import io.barnabas.chaos.manual.site.Site;
import io.barnabas.chaos.manual.site.SiteExtension;
import io.barnabas.chaos.manual.site.TestsPage;
import io.barnabas.chaos.manual.site.Walk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the pages that install a cluster and connect its monitoring. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class InstallPagesIT {

    private static final String[] NODES = {"node1", "node2", "node3"};
    private static final String OTHER_MACHINE = "node5";
    private static final String UNIT = "/etc/systemd/system/barnabas.service";

    /** In a user namespace with a single id, the new user can only be another name for root. */
    private static final String USERADD_WITHOUT_ROOT = """
            touch /tmp/owned
            chown 999 /tmp/owned 2>/dev/null || {
              printf '#!/bin/sh\\necho barnabas:x:0:0::/:/bin/false >>/etc/passwd; echo barnabas:x:0: >>/etc/group\\n' \\
                >/usr/local/bin/useradd
              chmod +x /usr/local/bin/useradd
            }
            """;

    /** Runs the unit's command as the unit's user, as systemd would. */
    private static final String RUN_UNIT = """
            user=$(sed -n 's/^User=//p' %1$s)
            cd /
            exec setpriv --reuid "$user" --regid "$user" --keep-groups $(sed -n 's/^ExecStart=//p' %1$s)
            """.formatted(UNIT);

    @Test
    @TestsPage("operate/install.md#steps")
    void threeMachinesAreInstalledAndPassTheProductionCheck(Site site) throws IOException {
        Machine other = site.machine(OTHER_MACHINE);
        Walk page = site.open("operate/install.md#steps");
        page.next("mvn").skip("this build has made the distribution, which the next line packs");
        other.run("mkdir -p cli/target; tar -czf cli/target/barnabas-1.0.0.tar.gz -C /opt barnabas");
        for (String name : NODES) {
            site.machine(name).run("rm -r /opt/barnabas /usr/local/bin/barnabas\n" + USERADD_WITHOUT_ROOT);
        }
        page.next("scp").on(OTHER_MACHINE);
        page.next("tar -xzf").on(NODES);
        page.next("useradd").on(NODES);

        writeSettings(site, "");
        page.next("--secure").on("node1");
        page.next("join-token").on("node1");
        page.next("--join").on("node2", "node3");
        String unit = page.file("ini");
        page.next("systemctl").skip("the machines have no systemd, so the test runs the unit's command");
        for (String name : NODES) {
            site.machine(name).write(UNIT, unit);
            site.machine(name).inBackground(RUN_UNIT);
        }
        page.next("profile add").repeated().on("node1");
        page.next("storage.url").repeated().on("node1");
        page.next("--production").repeated().on("node1");

        Machine node1 = site.machine("node1");
        node1.run("echo hello | barnabas produce greetings");
        assertThat(node1.run("barnabas consume greetings --group g --max 1")).contains("hello");
        other.run("! echo hello | barnabas produce greetings --bootstrap-server node2:9092");
    }

    @Test
    @TestsPage({"operate/install.md#without-tls-and-authentication", "operate/monitor.md#prometheus-and-grafana"})
    void aClusterWithoutTlsIsMonitored(Site site) throws IOException {
        Machine other = site.machine(OTHER_MACHINE);
        writeSettings(site, "insecure.listeners=true\n");
        site.open("operate/install.md#without-tls-and-authentication")
                .next("quorum format")
                .on(NODES);
        for (String name : NODES) {
            site.machine(name).startNode();
        }
        site.machine("node1").await("barnabas status | grep '3 nodes'");

        other.run("echo hello | barnabas produce greetings --bootstrap-server node2:9092");
        assertThat(other.run("kcat -b node3:9092 -C -t greetings -e -q")).isEqualTo("hello\n");
        other.await("curl --silent --fail http://node3:8081/subjects");
        other.await("curl --silent --fail http://node1:9090/health");

        site.open("operate/monitor.md#prometheus-and-grafana")
                .next("/metrics")
                .repeated()
                .on(OTHER_MACHINE);
        site.machine("node1").run("cd /opt/barnabas/conf/monitoring; ls alerts.yml dashboard.json");
    }

    /** Writes the page's settings on each machine, with the changes that it names. */
    private static void writeSettings(Site site, String more) throws IOException {
        String settings = Block.of("operate/install.md#steps").stream()
                .filter(block -> block.language().equals("properties"))
                .findFirst()
                .orElseThrow()
                .text();
        for (int id : List.of(1, 2, 3)) {
            site.machine("node" + id)
                    .write(
                            Machine.SETTINGS,
                            settings.replace("node.id=1", "node.id=" + id)
                                            .replace("//node1", "//node" + id)
                                            .replace("zone-1", "zone-" + id)
                                    + more);
        }
    }

    @Test
    @TestsPage("start/quick-start.md#run-a-cluster-in-the-background")
    void aLocalClusterStartsAndStops(Site site) throws IOException {
        Walk page = site.open("start/quick-start.md#run-a-cluster-in-the-background");
        page.next("quorum bootstrap").on("node1");
        assertThat(site.machine("node1").run("barnabas status")).contains("3 nodes");
        page.next("quorum stop").on("node1");

        site.machine("node1").run("! curl --silent http://127.0.0.1:9090/health/live");
    }
}
