package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsCacheTest {

    /** Less than both of the JVM's defaults. */
    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    /** A JVM reads the times once, so this needs a new one; a hosts file stands in for the name server. */
    @Test
    void aNameThatAppearsOrMovesIsSoonFound(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.net.hosts.file=" + directory.resolve("hosts"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Lookups.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(log).content().contains("unknown: 192.0.2.1, known: 192.0.2.1");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Looks two names up, changes both, and prints their addresses once they have changed. */
    static final class Lookups {

        private Lookups() {}

        static void main() throws IOException {
            DnsCache.shorten();
            Path hosts = Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "192.0.2.2 known\n");
            String before = addresses();
            Files.writeString(hosts, "192.0.2.1 known unknown\n");
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (!address("known").equals(address("unknown")) && System.nanoTime() < end) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
            System.out.println("first " + before + "; then " + addresses());
        }

        private static String addresses() {
            return "unknown: " + address("unknown") + ", known: " + address("known");
        }

        private static String address(String name) {
            try {
                return InetAddress.getByName(name).getHostAddress();
            } catch (UnknownHostException e) {
                return "none";
            }
        }
    }
}
