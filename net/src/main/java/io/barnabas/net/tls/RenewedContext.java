package io.barnabas.net.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TLS context that is made from files, and made again when they change: later connections use the new certificates. When
 * the new files cannot be used, the old certificates stay in use.
 */
public final class RenewedContext implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RenewedContext.class);
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(2);

    private List<Path> files;
    private Source source;
    private String state;
    private SslContext context;
    private long lookedNs = System.nanoTime();

    /** Makes a TLS context from the present content of the files. */
    @FunctionalInterface
    public interface Source {
        /** @throws IOException when a file is missing or cannot be used */
        SslContext make() throws IOException;
    }

    /** @throws IOException when the files cannot be used at the start */
    public RenewedContext(List<Path> files, Source source) throws IOException {
        this.files = List.copyOf(files);
        this.source = source;
        this.state = seen();
        this.context = source.make();
    }

    /** Returns the handler that encrypts a new connection. */
    public synchronized SslHandler newHandler(Channel channel) {
        look();
        return context.newHandler(channel.alloc());
    }

    /** Makes the context from other files from now on. */
    synchronized void replace(List<Path> newFiles, Source newSource) {
        files = List.copyOf(newFiles);
        source = newSource;
        state = seen();
        renew();
    }

    /** Makes the context again if the files have changed. */
    synchronized void look() {
        long nowNs = System.nanoTime();
        if (nowNs - lookedNs > LOOK_NS) {
            lookedNs = nowNs;
            String found = seen();
            if (!found.equals(state)) {
                state = found;
                renew();
            }
        }
    }

    /** Releases the context: no new connection can begin, open ones continue. */
    @Override
    public synchronized void close() {
        ReferenceCountUtil.release(context);
    }

    private void renew() {
        try {
            SslContext renewed = source.make();
            ReferenceCountUtil.release(context);
            context = renewed;
            LOG.info("new connections use what is now in {}", files);
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "{} changed and cannot be used; the certificates from before stay in use: {}", files, e.toString());
        }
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
