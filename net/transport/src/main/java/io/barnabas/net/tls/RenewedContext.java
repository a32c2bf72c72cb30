package io.barnabas.net.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TLS context that is made from files, and made again when they change: later connections use the new certificates. When
 * the new files cannot be used, or would replace a valid certificate by one that is not valid now, the old certificates stay
 * in use.
 */
public final class RenewedContext implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RenewedContext.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final InstantSource clock;
    private final long checkIntervalNs;
    private List<Path> files;
    private Source source;
    private String state;
    private Loaded loaded;
    /** When the certificate in the files becomes valid, if it was refused as too early. */
    private Instant retryAt = Instant.MAX;

    private long lookedNs = System.nanoTime();

    /**
     * A TLS context with its certificates.
     *
     * @param certificates the one that the context shows to its peers, then any others
     */
    public record Loaded(SslContext context, List<X509Certificate> certificates) {

        private Instant notBefore() {
            return certificates.getFirst().getNotBefore().toInstant();
        }

        private Instant notAfter() {
            return certificates.getFirst().getNotAfter().toInstant();
        }

        private boolean isValid(Instant now) {
            return !now.isBefore(notBefore()) && !now.isAfter(notAfter());
        }
    }

    /** Makes a TLS context from the present content of the files. */
    @FunctionalInterface
    public interface Source {
        /**
         * Reads the files.
         *
         * @throws IOException when a file is missing or cannot be used
         */
        Loaded make() throws IOException;
    }

    /** @throws IOException when the files cannot be used at the start */
    public RenewedContext(List<Path> files, Source source) throws IOException {
        this(files, source, InstantSource.system(), CHECK_INTERVAL);
    }

    /** @param checkInterval the shortest time between two checks of the files */
    RenewedContext(List<Path> files, Source source, InstantSource clock, Duration checkInterval) throws IOException {
        this.clock = clock;
        this.checkIntervalNs = checkInterval.toNanos();
        this.files = List.copyOf(files);
        this.source = source;
        this.state = seen();
        this.loaded = source.make();
    }

    /** Returns the handler that encrypts a new connection. */
    public synchronized SslHandler newHandler(Channel channel) {
        look();
        return loaded.context().newHandler(channel.alloc());
    }

    /** Returns the certificates that a new connection would use. */
    synchronized List<X509Certificate> certificates() {
        look();
        return loaded.certificates();
    }

    /** Makes the context from other files from now on. */
    synchronized void replace(List<Path> newFiles, Source newSource) {
        files = List.copyOf(newFiles);
        source = newSource;
        state = seen();
        renew();
    }

    /** Makes the context again if the files have changed. */
    private void look() {
        long nowNs = System.nanoTime();
        if (nowNs - lookedNs > checkIntervalNs) {
            lookedNs = nowNs;
            String found = seen();
            if (!found.equals(state) || clock.instant().isAfter(retryAt)) {
                state = found;
                renew();
            }
        }
    }

    /** Releases the context: no new connection can begin, open ones continue. */
    @Override
    public synchronized void close() {
        ReferenceCountUtil.release(loaded.context());
    }

    private void renew() {
        retryAt = Instant.MAX;
        try {
            Loaded renewed = source.make();
            Instant now = clock.instant();
            if (renewed.isValid(now) || !loaded.isValid(now)) {
                ReferenceCountUtil.release(loaded.context());
                loaded = renewed;
                LOG.info("reloaded {}; new connections use the new certificates", files);
                return;
            }
            ReferenceCountUtil.release(renewed.context());
            if (now.isBefore(renewed.notBefore())) {
                retryAt = renewed.notBefore();
                warn("the new certificate is not valid before " + retryAt + ", and is used from then on");
            } else {
                warn("the new certificate expired at " + renewed.notAfter());
            }
        } catch (IOException | RuntimeException e) {
            warn(e.toString());
        }
    }

    private void warn(String cause) {
        LOG.warn("{} changed but cannot be used; the previous certificates remain in use: {}", files, cause);
    }

    /** Returns the files' times and sizes, which tell whether a file has changed. */
    private String seen() {
        StringBuilder seen = new StringBuilder();
        for (Path file : files) {
            try {
                seen.append(Files.getLastModifiedTime(file).toMillis())
                        .append(' ')
                        .append(Files.size(file))
                        .append('\n');
            } catch (IOException e) {
                seen.append("missing\n");
            }
        }
        return seen.toString();
    }
}
