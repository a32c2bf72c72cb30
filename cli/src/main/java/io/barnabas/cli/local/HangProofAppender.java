package io.barnabas.cli.local;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.ILoggerFactory;

/**
 * Writes the log on a thread of its own, so that a log on a hung disk does not stop the node. Unlike with an AsyncAppender, a caller
 * waits a moment for its line, so that the last lines before an exit or a crash are not lost.
 */
public final class HangProofAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    static final int MOST_QUEUED = 10_000;
    private static final long WAIT_MS = 250;

    private final ExecutorService writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MOST_QUEUED),
            Thread.ofPlatform().daemon().name("logging").factory());
    private final Appender<ILoggingEvent> target;
    private final AtomicLong dropped = new AtomicLong();

    /** The last line that its caller has left unwritten. Until it is written, no other caller waits. */
    private volatile CountDownLatch late = new CountDownLatch(0);

    private HangProofAppender(Appender<ILoggingEvent> target) {
        this.target = target;
        setName(target.getName());
        setContext(target.getContext());
        start();
    }

    /** Wraps all appenders that write to files or the console, whichever {@code logback.xml} has configured them. */
    public static void install(ILoggerFactory loggers) {
        if (!(loggers instanceof LoggerContext context)) {
            return;
        }
        Map<Appender<ILoggingEvent>, HangProofAppender> wrappers = new HashMap<>();
        for (Logger logger : context.getLoggerList()) {
            logger.iteratorForAppenders().forEachRemaining(appender -> {
                if (appender instanceof OutputStreamAppender) {
                    logger.addAppender(wrappers.computeIfAbsent(appender, HangProofAppender::new));
                    logger.detachAppender(appender);
                }
            });
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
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
        target.doAppend(event);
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
}
