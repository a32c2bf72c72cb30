package io.barnabas.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.ClientSettings;
import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.text.PropertiesText;
import io.barnabas.net.tls.Authority;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the CA of three nodes whose client ports also accept certificates of that CA. */
@Tag("long")
@ExtendWith(AsciiDigits.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ReplaceCaIT {
    private static final String HOST = "127.0.0.1";
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    @AfterEach
    void killAll() {
        LocalCluster.find(scratch.resolve("c"))
                .ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    void noRequestFailsAndTheOldKeyOpensNoPort() throws Exception {
        LocalCluster cluster = LocalCluster.create(scratch.resolve("c"), 3, ports.first(), true);
        for (int node : NODES) {
            Files.writeString(
                    file(node, "node.properties"),
                    "listener.name.sasl_ssl.ssl.client.auth=requested\nssl.truststore.type=PEM\nssl.truststore.location=tls/ca.pem\n",
                    StandardOpenOption.APPEND);
        }
        succeeds(Run.of(
                "quorum",
                "bootstrap",
                "--local",
                "3",
                "--dir",
                scratch.resolve("c").toString()));
        // TLS ignores case in names, so a client still offers the old key when the nodes ask for the new CA.
        // With the exact name, a repeated finish would take it for the cluster's first CA.
        Authority.Issued next = Authority.create("Barnabas Cluster").own();
        String nextCa =
                Files.writeString(file(2, "tls/next-ca.pem"), next.chain()).toString();
        Files.writeString(file(2, "tls/next-ca.key"), next.key());
        Path both =
                Files.writeString(scratch.resolve("both.pem"), Files.readString(file(1, "tls/ca.pem")) + next.chain());
        PemIdentity oldKey = PemIdentity.read(file(3, "tls/node.pem"), file(3, "tls/node.pem"), Optional.empty());
        String oldToken = token(1);
        String login = cluster.clientSettings().toString();

        try (ClientLoad load = load(cluster, both)) {
            load.assertWorks();
            succeeds(replace(2, "--create"));
            succeeds(replace(1, "--trust", nextCa));
            isRefused(replace(2, "--switch"), "node 3 does not trust");
            succeeds(replace(3, "--trust", nextCa));
            assertThat(Run.of("status", "--client-config", login).out())
                    .contains("Warning: The nodes trust more than one CA");
            load.assertWorks();

            succeeds(replace(2, "--switch"));
            String tokenWithBoth = token(2);
            succeeds(renew(1, token(2)));
            isRefused(replace(2, "--finish"), "node 3 has its certificate from");
            succeeds(renew(3, tokenWithBoth));
            load.assertWorks();

            for (int node : NODES) {
                finishAndTryOldKey(node, oldKey, both);
            }
            isRefused(renew(3, oldToken), "node 1 does not trust");
            isRefused(renew(3, tokenWithBoth), "which no node trusts");
            load.assertWorks();
        }
        assertThat(file(1, "tls/ca.key")).doesNotExist();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(succeeds(Run.of("status", "--client-config", login)))
                        .doesNotContain("CA", "certificate", "internal error"));

        cluster.nodes().getLast().kill();
        isRefused(
                run("replace-ca", 2, "--finish"),
                "node 3 does not respond, or runs an earlier release; if you cannot wait");
        succeeds(replace(2, "--finish", "--without", "3"));
    }

    private void finishAndTryOldKey(int node, PemIdentity key, Path trusted) throws Exception {
        SSLContext resuming = context(SslContextBuilder.forClient().keyManager(key.key(), key.chain()), trusted);
        List<Socket> open = new ArrayList<>();
        for (String listener : List.of(
                "listeners", "http.listener", "schema.registry.listener", "raft.listener", "partition.raft.listener")) {
            Socket socket = connect(resuming, port(node, listener));
            open.add(socket);
            assertThatThrownBy(() -> read(socket, 100)).as(listener).isInstanceOf(SocketTimeoutException.class);
        }

        succeeds(replace(node, "--finish"));

        SSLContext fresh = context(SslContextBuilder.forClient().keyManager(key.key(), key.chain()), trusted);
        for (Socket socket : open) {
            try (socket) {
                assertThat(read(socket, 4_000)).isEqualTo(-1);
            }
            for (SSLContext context : List.of(resuming, fresh)) {
                assertThatThrownBy(() -> {
                            try (Socket again = connect(context, socket.getPort())) {
                                read(again, 30_000);
                            }
                        })
                        .as("port %s", socket.getPort())
                        .isInstanceOfAny(SSLException.class, SocketException.class);
            }
        }
    }

    private static SSLContext context(SslContextBuilder builder, Path trusted) throws IOException {
        return ((JdkSslContext) builder.sslProvider(SslProvider.JDK)
                        .trustManager(trusted.toFile())
                        .build())
                .context();
    }

    private static Socket connect(SSLContext context, int port) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(HOST, port);
        socket.startHandshake();
        return socket;
    }

    private static int read(Socket socket, int timeoutMs) throws IOException {
        socket.setSoTimeout(timeoutMs);
        return socket.getInputStream().read();
    }

    private ClientLoad load(LocalCluster cluster, Path trusted) throws Exception {
        Properties login = PropertiesText.read(cluster.clientSettings());
        login.setProperty("ssl.truststore.location", trusted.toString());
        String user = "admin:"
                + ClientSettings.passwordOfAdmin(cluster.clientSettings()).orElseThrow();
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)));
        List<HttpRequest> requests = new ArrayList<>();
        for (int node : NODES) {
            requests.add(
                    request.uri(URI.create("https://" + HOST + ":" + port(node, "http.listener") + "/api/v1/topics"))
                            .build());
            requests.add(request.uri(
                            URI.create("https://" + HOST + ":" + port(node, "schema.registry.listener") + "/subjects"))
                    .build());
        }
        return new ClientLoad(login, context(SslContextBuilder.forClient(), trusted), requests);
    }

    private int port(int node, String listener) throws IOException {
        return Integer.parseInt(PropertiesText.read(file(node, "node.properties"))
                .getProperty(listener)
                .replaceAll(".*:", ""));
    }

    private Path file(int node, String name) {
        return scratch.resolve("c/node-" + node).resolve(name);
    }

    /** Repeats a step that is refused because a node has responded too late, as happens on a busy machine. */
    private Run replace(int node, String... options) {
        return await().atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .until(() -> run("replace-ca", node, options), run -> !run.err().contains("does not respond"));
    }

    private Run renew(int node, String token) {
        return run("renew-certificate", node, "--token", token);
    }

    private String token(int issuer) {
        return succeeds(run("join-token", issuer, HOST)).strip();
    }

    private Run run(String command, int node, String... options) {
        return Run.of(Stream.concat(
                        Stream.of(
                                "quorum",
                                command,
                                "--config",
                                file(node, "node.properties").toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static String succeeds(Run run) {
        assertThat(run.exit()).as(run.out() + run.err()).isZero();
        return run.out();
    }

    private static void isRefused(Run run, String reason) {
        assertThat(run.exit()).as(run.out()).isEqualTo(1);
        assertThat(run.err()).contains("nothing was changed", reason);
    }
}
