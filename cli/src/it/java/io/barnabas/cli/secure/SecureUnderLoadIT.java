package io.barnabas.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.node.OwnNodeQuery;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.tls.TrustedCas;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Takes three nodes from plaintext to TLS, logins and ACLs while clients work, with a restart after each step. */
@Tag("long")
@ExtendWith(AsciiDigits.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class SecureUnderLoadIT {

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(3);

    @AutoClose
    private final ReservedPorts securePorts = ReservedPorts.forCluster(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    @AfterEach
    void killAll() {
        LocalCluster.find(scratch.resolve("c"))
                .ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    void noRecordFailsAndNothingStaysOpen() throws Exception {
        String plain = "127.0.0.1:" + ports.first();
        succeeds(Run.of(
                "quorum",
                "bootstrap",
                "--local",
                "3",
                "--dir",
                scratch.resolve("c").toString(),
                "--port",
                Integer.toString(ports.first())));
        Properties open = new Properties();
        open.put("bootstrap.servers", plain);
        String admin = file(1, "client.properties").toString();
        Path application = scratch.resolve("app.properties");

        try (ClientLoad load = new ClientLoad(open, SSLContext.getDefault(), List.of())) {
            load.assertWorks();
            isRefused(secure(2, "--encrypt"), "begin with --create");
            isRefused(
                    Run.of(
                            "quorum",
                            "secure",
                            "--config",
                            settings(1),
                            "--create",
                            "--port",
                            Integer.toString(ports.first())),
                    "port");
            assertThat(succeeds(secure(1, "--create"))).contains("Restart this node");
            restart(1, load);
            Files.delete(Path.of(admin));
            assertThat(succeeds(secure(1, "--create")))
                    .contains("admin gets the password", "--accept for node 2, node 3");
            isRefused(secure(2, "--create"), "another node has a CA already");
            isRefused(secure(1, "--encrypt"), "node 2 has not restarted");
            for (int node : List.of(2, 3)) {
                String request = succeeds(secure(node, "--request"));
                String signed = succeeds(Run.with(request, "quorum", "secure", "--config", settings(1), "--sign"));
                assertThat(request + signed).doesNotContain("PRIVATE KEY");
                String file =
                        Files.writeString(scratch.resolve("node.crt"), signed).toString();
                succeeds(secure(node, "--accept", file));
                succeeds(secure(node, "--accept", file));
                restart(node, load);
            }
            isRefused(Run.of("user", "add", "intruder", "--bootstrap-server", plain), "authorization failed");
            isRefused(secure(1, "--finish", "--force"), "node 1 has not restarted after --encrypt");
            for (int node : NODES) {
                succeeds(secure(node, "--encrypt"));
                restart(node, load);
            }
            isRefused(secure(1, "--finish", "--force"), "no super user has logged in");
            succeeds(Run.of("user", "list", "--client-config", admin));
            assertThat(get("http", "/metrics")).isEqualTo(200);
            assertThat(get("http", "/health/ready")).isEqualTo(200);
            isRefused(
                    secure(1, "--finish"),
                    "uses the listener PLAINTEXT",
                    "requests /metrics without HTTPS",
                    "requests /metrics without a valid login");
        }

        succeeds(Run.of("topic", "delete", "load", "--yes", "--client-config", admin));
        succeeds(Run.of(
                "user",
                "add",
                "app",
                "--write",
                "load",
                "--read",
                "load",
                "--group",
                "load",
                "--group",
                "idle",
                "--transaction",
                "load",
                "--save",
                application.toString(),
                "--client-config",
                admin));
        try (ClientLoad load = new ClientLoad(PropertiesText.read(application), tls(), List.of())) {
            load.assertWorks();
            isRefused(secure(1, "--finish"), "User:app may not CREATE topic 'load'", "User:app may not DESCRIBE");
            succeeds(Run.of("acl", "add", "app", "describe", "cluster", "--client-config", admin));
            await().atMost(TIMEOUT).untilAsserted(() -> succeeds(secure(1, "--finish", "--idle", "2s")));
            node(1).stop(TIMEOUT);
            isRefused(secure(2, "--finish", "--force"), "node 1 does not respond");
            restart(1, load);
            for (int node : List.of(2, 3)) {
                succeeds(secure(node, "--finish", "--idle", "2s"));
                restart(node, load);
            }
        }

        assertThat(succeeds(secure(3, "--finish"))).isEqualToIgnoringNewLines("The cluster is secure");
        isRefused(Run.with("a\n", "produce", "other", "--client-config", application.toString()), "may not create");
        assertThat(get("https", "/metrics")).isEqualTo(401);
        assertThatThrownBy(() -> get("http", "/metrics")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> new Socket("127.0.0.1", ports.first()).close()).isInstanceOf(ConnectException.class);
        Path withoutTls = Files.writeString(
                file(1, "plain.properties"),
                Files.readString(file(1, "node.properties")) + "security.pending=tls-to-nodes\n");
        assertThatThrownBy(() -> OwnNodeQuery.ask(NodeConfig.read(withoutTls), AdminApis.CLUSTER_SAFEGUARDS))
                .isInstanceOf(IOException.class);
    }

    private void restart(int id, ClientLoad load) {
        node(id).stop(TIMEOUT);
        node(id).start();
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> get(id, "https", "/health/ready") == 200);
        load.assertWorks();
    }

    private int get(String scheme, String path) throws Exception {
        return get(1, scheme, path);
    }

    private int get(int id, String scheme, String path) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls()).build()) {
            URI uri = URI.create(scheme + "://" + config(id).http().listener() + path);
            return client.send(
                            HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private SSLContext tls() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null, new TrustManager[] {TrustedCas.read(file(1, "tls/ca.pem")).manager()}, null);
        return context;
    }

    private NodeConfig config(int id) {
        try {
            return NodeConfig.read(file(id, "node.properties"));
        } catch (IOException | InvalidNodeConfigException e) {
            throw new AssertionError(e);
        }
    }

    private LocalNode node(int id) {
        return LocalCluster.find(scratch.resolve("c")).orElseThrow().nodes().get(id - 1);
    }

    private Path file(int node, String name) {
        return scratch.resolve("c/node-" + node).resolve(name);
    }

    private String settings(int node) {
        return file(node, "node.properties").toString();
    }

    private Run secure(int node, String... step) {
        return Run.of(Stream.concat(
                        Stream.of(
                                "quorum",
                                "secure",
                                "--config",
                                settings(node),
                                "--port",
                                Integer.toString(securePorts.first() + node - 1)),
                        Stream.of(step))
                .toArray(String[]::new));
    }

    private static String succeeds(Run run) {
        assertThat(run.exit()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    private static void isRefused(Run run, String... reasons) {
        assertThat(run.exit()).as(run.out() + run.err()).isEqualTo(1);
        assertThat(run.err()).contains(reasons);
    }
}
