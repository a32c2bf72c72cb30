package io.barnabas.net.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TLS context that is made from files, and made again when they change. Later connections use the new certificates, and cannot
 * resume earlier sessions. When the new files cannot be used, the old certificates stay in use.
 */
public final class RenewedContext implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RenewedContext.class);

    private final InstantSource clock;
    private final OpenConnections connections = new OpenConnections();
    /** Held while files are read. New connections take only the lock of the context, and so never wait for a disk. */
    private final Object reading = new Object();

    private List<Path> files;
    private Source source;
    /** The checksums of the files at the last check. */
    private volatile List<Long> seen;
    /** The checksums of the files when they were last loaded or refused. */
    private volatile List<Long> tried;
    /** When the certificate in the files becomes valid, if it was refused as too early. */
    private Instant retryAt = Instant.MAX;

    private volatile Loaded loaded;
    private volatile Optional<String> problem = Optional.empty();
    private boolean isClosed;

    /**
     * A TLS context with its certificates.
     *
     * @param chain the certificate that the context shows to its peers, then those above it
     * @param isBetweenNodes whether the peers trust the same CAs
     */
    public record Loaded(SslContext context, List<X509Certificate> chain, TrustedCas trusted, boolean isBetweenNodes) {

        private Instant notBefore() {
            return chain.getFirst().getNotBefore().toInstant();
        }

        private Instant notAfter() {
            return chain.getFirst().getNotAfter().toInstant();
        }

        private boolean isValid(Instant now) {
            return !now.isBefore(notBefore()) && !now.isAfter(notAfter());
        }

        private boolean trustsItself() {
            return trusted.certificates().contains(chain.getFirst())
                    || !trusted.issuersOf(chain).certificates().isEmpty();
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
        this(files, source, InstantSource.system());
    }

    RenewedContext(List<Path> files, Source source, InstantSource clock) throws IOException {
        this.clock = clock;
        this.files = files.stream().distinct().toList();
        this.source = source;
        this.seen = checksums();
        this.tried = seen;
        this.loaded = source.make();
    }

    /** Returns the handler that encrypts a new connection. */
    public synchronized SslHandler newHandler(Channel channel) {
        SslHandler handler = loaded.context().newHandler(channel.alloc());
        if (!loaded.trusted().certificates().isEmpty()) {
            connections.add(channel, handler, loaded);
        }
        return handler;
    }

    /** Returns a handler that looks at a connection's first bytes, and makes way for the given handler if they are TLS. */
    public ChannelHandler ifClientUsesTls(Supplier<SslHandler> handler) {
        return new OptionalSslHandler(loaded.context()) {
            @Override
            protected SslHandler newSslHandler(ChannelHandlerContext channel, SslContext unused) {
                return handler.get();
            }
        };
    }

    Loaded loaded() {
        return loaded;
    }

    /** Returns the certificates that a new connection would use: the own chain, then the trusted ones. */
    List<X509Certificate> certificates() {
        Loaded now = loaded;
        return Stream.concat(now.chain().stream(), now.trusted().certificates().stream())
                .toList();
    }

    /** Returns why the present files are not in use, if they were refused. */
    Optional<String> problem() {
        return problem;
    }

    /** Whether the files of the last check are in use. */
    boolean isCurrent() {
        return seen.equals(tried) && problem.isEmpty();
    }

    /** Makes the context from other files from now on. */
    void replace(List<Path> newFiles, Source newSource) {
        synchronized (reading) {
            files = newFiles.stream().distinct().toList();
            source = newSource;
            seen = checksums();
            renew();
        }
    }

    /**
     * Checks the files, and ends the connections that are no longer trusted. A change counts when two checks in a row have seen it,
     * because a half-written trust store may lack a CA.
     */
    public void reload() {
        synchronized (reading) {
            List<Long> before = seen;
            seen = checksums();
            if (seen.equals(before) && (!seen.equals(tried) || clock.instant().isAfter(retryAt))) {
                renew();
            }
            connections.check(loaded);
        }
    }

    /** Releases the context: no new connection can begin, open ones continue. */
    @Override
    public synchronized void close() {
        isClosed = true;
        ReferenceCountUtil.release(loaded.context());
    }

    private void renew() {
        retryAt = Instant.MAX;
        Optional<String> refusal;
        try {
            refusal = use(source.make());
        } catch (IOException | RuntimeException e) {
            refusal = Optional.of(e.toString());
        }
        problem = refusal.map(
                cause -> files + " changed but cannot be used; the previous certificates remain in use: " + cause);
        problem.ifPresentOrElse(
                LOG::warn, () -> LOG.info("reloaded {}; new connections use the new certificates", files));
        tried = seen;
    }

    /** Switches to a context, or returns why that would make things worse. */
    private Optional<String> use(Loaded renewed) {
        Optional<String> refusal = refusal(renewed, clock.instant());
        synchronized (this) {
            if (refusal.isPresent() || isClosed) {
                ReferenceCountUtil.release(renewed.context());
            } else {
                ReferenceCountUtil.release(loaded.context());
                loaded = renewed;
            }
        }
        return refusal;
    }

    private Optional<String> refusal(Loaded renewed, Instant now) {
        if (loaded.isValid(now) && now.isBefore(renewed.notBefore())) {
            retryAt = renewed.notBefore();
            return Optional.of("the new certificate is not valid before " + retryAt + ", and is used from then on");
        }
        if (loaded.isValid(now) && now.isAfter(renewed.notAfter())) {
            return Optional.of("the new certificate expired at " + renewed.notAfter());
        }
        if (renewed.isBetweenNodes() && loaded.trustsItself() && !renewed.trustsItself()) {
            return Optional.of("none of the trusted CAs has issued the node's own certificate");
        }
        return Optional.empty();
    }

    /** Times and sizes would miss a change: a copy or a switched symbolic link may keep both. */
    private List<Long> checksums() {
        return files.stream().map(RenewedContext::checksum).toList();
    }

    private static long checksum(Path file) {
        try {
            CRC32C sum = new CRC32C();
            sum.update(Files.readAllBytes(file));
            return sum.getValue();
        } catch (IOException e) {
            return -1;
        }
    }
}
