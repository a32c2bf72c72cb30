package io.barnabas.net.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.barnabas.tasks.InternalErrors;
import org.slf4j.LoggerFactory;

/** Reports the exceptions of tasks and listeners on Netty's event loops. Netty catches them, and has no hook other than its log. */
final class EventLoopErrors extends AppenderBase<ILoggingEvent> {

    private static final String NAME = "internal-errors";

    private EventLoopErrors() {}

    static synchronized void watch() {
        if (LoggerFactory.getLogger("io.netty.util.concurrent") instanceof Logger netty
                && netty.getAppender(NAME) == null) {
            EventLoopErrors appender = new EventLoopErrors();
            appender.setName(NAME);
            appender.start();
            netty.addAppender(appender);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel().isGreaterOrEqual(Level.WARN)
                && event.getThrowableProxy() instanceof ThrowableProxy thrown) {
            InternalErrors.reportIfUnexpected("thread " + event.getThreadName(), thrown.getThrowable());
        }
    }
}
