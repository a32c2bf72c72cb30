package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HangProofAppenderTest {

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLogThatHangsHoldsUpNoCallerAndReportsWhatItDropped() {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        ListAppender<ILoggingEvent> file = new ListAppender<>();
        file.start();
        HangProofAppender appender = new HangProofAppender();
        appender.setContext(context);
        appender.setMaxFlushTime(60_000);
        appender.addAppender(file);
        appender.start();
        Logger logger = context.getLogger("test");
        logger.addAppender(appender);

        // Appending needs this monitor.
        synchronized (file) {
            for (int i = 0; i < 1 + HangProofAppender.MOST_QUEUED + 5; i++) {
                logger.info("line {}", i);
            }
        }
        appender.stop();

        assertThat(file.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .startsWith("line 0", "5 lines were dropped while the log could not be written", "line 1")
                .endsWith("line " + HangProofAppender.MOST_QUEUED);
    }
}
