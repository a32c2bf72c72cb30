package io.barnabas.cli.local;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the log on a thread of its own, so that a log on a hung disk does not stop the node. Unlike with its superclass, a caller
 * waits a moment for its line, so that the last lines before an exit or a crash are not lost.
 *
 * <p>{@code conf/logback.xml} names this class.
 */
public final class HangProofAppender extends AsyncAppender {

    static final int MOST_QUEUED = 10_000;
    private static final long WAIT_MS = 250;

    private final ExecutorService writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MOST_QUEUED),
            Thread.ofPlatform().daemon().name("logging").factory());
    private final AtomicLong dropped = new AtomicLong();

    /** The last line that its caller has left unwritten. Until it is written, no other caller waits. */
    private volatile CountDownLatch late = new CountDownLatch(0);

    @Override
    protected void append(ILoggingEvent event) {
        preprocess(event);
        CountDownLatch written = new CountDownLatch(1);
        try {
            writer.execute(() -> {
                try {
                    write(event);
                } finally {
                    written.countDown();
                }
            });
            if (late.getCount() > 0 || !written.await(WAIT_MS, TimeUnit.MILLISECONDS)) {
                late = written;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException e) {
            dropped.incrementAndGet();
        }
    }

    private void write(ILoggingEvent event) {
        iteratorForAppenders().forEachRemaining(target -> target.doAppend(event));
        long lines = dropped.getAndSet(0);
        if (lines > 0) {
            Logger logger = ((LoggerContext) context).getLogger(HangProofAppender.class);
            write(new LoggingEvent(
                    Logger.FQCN,
                    logger,
                    Level.WARN,
                    lines + " lines were dropped while the log could not be written",
                    null,
                    null));
        }
    }

    @Override
    public void stop() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(getMaxFlushTime(), TimeUnit.MILLISECONDS)) {
                addWarn("the last lines of the log were not written");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        super.stop();
    }
}
