package io.barnabas.cli.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Run;
import io.barnabas.net.tls.Authority;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ExpiredCertificateTest {

    @Test
    @Tag("cluster")
    void statusSaysThatTheCertificateHasExpired(@TempDir Path directory) throws IOException {
        Authority authority = Authority.create("test");
        Authority.Issued expired = authority.issue("node-1", List.of("127.0.0.1"), Duration.ofMinutes(-1));
        JdkSslContext tls = (JdkSslContext) SslContextBuilder.forServer(
                        new ByteArrayInputStream(expired.chain().getBytes(UTF_8)),
                        new ByteArrayInputStream(expired.key().getBytes(UTF_8)))
                .sslProvider(SslProvider.JDK)
                .build();
        Properties client = new Properties();
        client.put("security.protocol", "SSL");
        client.put("ssl.truststore.type", "PEM");
        client.put("ssl.truststore.certificates", authority.own().chain());
        Path file = directory.resolve("client.properties");
        try (var out = Files.newBufferedWriter(file)) {
            client.store(out, null);
        }
        try (ServerSocket node =
                tls.context().getServerSocketFactory().createServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
            Thread.startVirtualThread(() -> shakeHands(node));

            Run status = Run.of(
                    "status",
                    "--bootstrap-server",
                    "127.0.0.1:" + node.getLocalPort(),
                    "--client-config",
                    file.toString());

            assertThat(status.out() + status.err())
                    .contains("the node's certificate has expired", "renew-certificate")
                    .doesNotContain("ssl.truststore.location");
        }
    }

    private static void shakeHands(ServerSocket node) {
        while (!node.isClosed()) {
            try (Socket connection = node.accept()) {
                connection.getInputStream().readAllBytes();
            } catch (IOException e) {
                // The client has refused the certificate, or the test is over.
            }
        }
    }
}
