package io.barnabas.chaos.manual.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.manual.site.Commands;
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
    private static final String SERIAL =
            "openssl s_client -connect localhost:9094 </dev/null 2>/dev/null | openssl x509 -noout -serial";

    @Test
    @TestsPage({
        "operate/security.md#secure-an-existing-cluster",
        "operate/security.md#manage-users-and-acls",
        "operate/certificates.md#renew-the-node-certificates",
        "operate/certificates.md#replace-the-ca",
        "operate/certificates.md#use-your-own-certificate-for-clients"
    })
    void anExistingClusterKeepsItsRecordsAndGetsUsersAndNewCertificates(Site site) throws IOException {
        site.cluster("", NODES);
        Machine node1 = site.machine("node1");
        node1.run("barnabas topic create kept --partitions 1; seq 3 | barnabas produce kept");

        secure(site, site.open("operate/security.md#secure-an-existing-cluster"));
        node1.await("barnabas status");
        assertThat(node1.run("barnabas tail kept --from beginning --no-follow").lines())
                .hasSize(3);

        manageUsers(node1, site.open("operate/security.md#manage-users-and-acls"));
        renewCertificates(site, site.open("operate/certificates.md#renew-the-node-certificates"));
        replaceCa(site, site.open("operate/certificates.md#replace-the-ca"));
        useCertificateOfAnotherAuthority(
                site, site.open("operate/certificates.md#use-your-own-certificate-for-clients"));
    }

    private static void secure(Site site, Walk page) {
        page.next("--create").on("node1");
        restart(site, "node1");
        page.next("admin.properties").on("node1");
        page.next("--sign").on("node1");
        onEachWithRestart(site, page.next("--accept"), NODES.subList(1, 3));
        onEachWithRestart(site, page.next("--encrypt"), NODES);
        page.next("profile add").on("node1");
        Commands finish = page.next("--finish").replacing("10m", "1s").repeated();
        onEachWithRestart(site, finish, NODES);
        assertThat(finish.on("node1")).contains("The cluster is secure");
    }

    private static void onEachWithRestart(Site site, Commands commands, List<String> machines) {
        for (String name : machines) {
            commands.on(name);
            restart(site, name);
        }
    }

    private static void restart(Site site, String name) {
        Machine machine = site.machine(name);
        machine.stop();
        machine.startNode();
        machine.await("curl -sf --cacert /etc/barnabas/tls/ca.pem https://" + name + ":9090/health/ready");
    }

    private static void manageUsers(Machine node1, Walk page) {
        node1.run("barnabas topic create orders --partitions 1");
        page.next("user add").on("node1");
        node1.run("echo first | barnabas produce orders --client-config anna.properties");
        assertThat(node1.run("barnabas consume orders --group billing --max 1 --client-config anna.properties"))
                .contains("first");
        page.next("acl add").on("node1");
        node1.run("barnabas user passwd anna; barnabas user remove anna");
        assertThat(node1.run("barnabas user list")).doesNotContain("anna");
        assertThat(node1.run("barnabas acl list").lines().filter(line -> line.contains("anna")))
                .singleElement()
                .asString()
                .contains("192.168.0.0/16");
    }

    private static void renewCertificates(Site site, Walk page) {
        List<String> before =
                NODES.stream().map(name -> site.machine(name).await(SERIAL)).toList();

        page.next("renew-certificate").on("node1");
        page.next("join-token").on("node1");
        page.next("--token").on("node2", "node3");

        for (String name : NODES) {
            Site.await()
                    .untilAsserted(
                            () -> assertThat(site.machine(name).run(SERIAL)).isNotIn(before));
        }
    }

    private static void replaceCa(Site site, Walk page) throws IOException {
        Machine node1 = site.machine("node1");
        String old = node1.run("sudo rm /etc/barnabas/tls/ca.key; cat /etc/barnabas/tls/ca.pem")
                .strip();
        page.next("--create").on("node1");
        page.next("--trust").on("node2", "node3");
        page.next("--switch").on("node1");
        renewCertificates(site, site.open("operate/certificates.md#renew-the-node-certificates"));
        page.next("--finish").on("node1", "node2", "node3");

        assertThat(node1.run("cat /etc/barnabas/tls/ca.pem")).doesNotContain(old);
        assertThat(node1.await("barnabas status")).doesNotContain("more than one CA");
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
        site.machine("node1").await(SERIAL.replace("-serial", "-issuer | grep 'Example CA'"));
        site.machine("node1").await("barnabas status");
    }
}
