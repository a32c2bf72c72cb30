package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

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

/** Runs the pages on TLS, users and ACLs. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class SecurityPagesIT {

    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final String AS_ADMIN = " --client-config admin.properties";
    private static final String SERIAL =
            "openssl s_client -connect localhost:9092 </dev/null 2>/dev/null | openssl x509 -noout -serial";

    @Test
    @TestsPage({"operate/secure-a-cluster.md", "operate/replace-a-certificate.md"})
    void aNewClusterIsSecuredAndGetsNewCertificates(Site site) throws IOException {
        Walk page = site.open("operate/secure-a-cluster.md");
        String settings = page.file("properties");
        for (int id = 1; id <= NODES.size(); id++) {
            String name = NODES.get(id - 1);
            site.machine(name)
                    .write(
                            Machine.SETTINGS,
                            settings.replace("node.id=1", "node.id=" + id)
                                    .replace("//node1:", "//" + name + ":")
                                    .replace("zone-1", "zone-" + id));
        }
        page.next("--secure").on("node1");
        page.next("join-token").on("node1");
        page.next("--join").on("node2", "node3");
        page.next("node start").inBackgroundOn("node1", "node2", "node3");
        page.next("admin.properties").on("node1");
        page.next("status").repeated().on("node1");
        page.next("profile add").on("node1");
        page.next("--production").repeated().on("node1");

        Walk certificates = site.open("operate/replace-a-certificate.md");
        renewCertificates(site, certificates);
        useCertificateOfAnotherAuthority(site, certificates);
    }

    private static void renewCertificates(Site site, Walk page) {
        List<String> before =
                NODES.stream().map(name -> site.machine(name).await(SERIAL)).toList();

        page.next("renew-certificate").on("node1");
        page.next("join-token").on("node1");
        page.next("--token").on("node2", "node3");
        page.next("-enddate").on("node1", "node2", "node3");

        for (String name : NODES) {
            Site.await()
                    .untilAsserted(
                            () -> assertThat(site.machine(name).run(SERIAL)).isNotIn(before));
        }
    }

    private static void useCertificateOfAnotherAuthority(Site site, Walk page) {
        site.machine("node1").run("""
                openssl req -x509 -newkey rsa:2048 -nodes -days 365 -subj '/CN=Example CA' -addext subjectAltName=DNS:node1 \\
                  -keyout own.key -out own.pem
                openssl pkcs12 -export -in own.pem -inkey own.key -passout pass:secret -out /etc/barnabas/tls/2027.p12
                cat own.pem /etc/barnabas/tls/ca.pem >trusted.pem
                echo "ssl.truststore.location=$PWD/trusted.pem" >>admin.properties
                """);

        page.next("config set").on("node1");
        page.next("-issuer").repeated().on("node1");
    }

    @Test
    @TestsPage({"operate/secure-an-existing-cluster.md", "operate/users-and-acls.md"})
    void anExistingClusterKeepsItsRecordsAndGetsUsers(Site site) throws IOException {
        site.cluster("", NODES);
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create kept --partitions 1; seq 3 | barnabas produce kept");

        Walk page = site.open("operate/secure-an-existing-cluster.md");
        NODES.forEach(name -> site.machine(name).stop());
        page.next("insecure.listeners").on("node1", "node2", "node3");
        page.next("--secure").on("node1");
        page.next("join-token").on("node1");
        page.next("--join").on("node2", "node3");
        page.next("node start").inBackgroundOn("node1", "node2", "node3");
        page.next("status").repeated().on("node1");

        assertThat(node1.run("barnabas partition tail kept --from beginning --no-follow" + AS_ADMIN)
                        .lines())
                .hasSize(3);
        node1.run("barnabas topic create orders --partitions 1" + AS_ADMIN);
        manageUsers(site.open("operate/users-and-acls.md"));
    }

    private static void manageUsers(Walk page) {
        page.next("user add").on("node1");
        page.next("produce").on("node1");
        page.next("acl add").on("node1");
        page.next("acl list").on("node1");
        page.next("access explain").on("node1");
        page.next("user passwd").on("node1");
        page.next("user remove").on("node1");
        assertThat(page.next("user list").on("node1")).doesNotContain("anna");
    }
}
