package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.EchoEncoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HangProofAppenderTest {

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLogThatHangsHoldsUpNoCallerAndReportsWhatItDropped() {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(new EchoEncoder<>());
        appender.setOutputStream(file);
        appender.start();
        Logger logger = context.getLogger("test");
        logger.addAppender(appender);
        HangProofAppender.install(context);

        // Appending needs this monitor.
        synchronized (file) {
            for (int i = 0; i < 1 + HangProofAppender.MOST_QUEUED + 5; i++) {
                logger.info("line {}", i);
            }
        }

        await().untilAsserted(() -> assertThat(
                        file.toString(StandardCharsets.UTF_8).lines())
                .startsWith("[INFO] line 0", "[WARN] 5 lines were dropped while the log could not be written")
                .endsWith("[INFO] line " + HangProofAppender.MOST_QUEUED));
    }
}
