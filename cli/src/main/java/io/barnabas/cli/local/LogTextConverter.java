package io.barnabas.cli.local;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.barnabas.net.common.text.Controls;
import java.util.regex.Pattern;

/**
 * Formats a log message and its stack trace so that the names and values in them cannot forge a line or steer a terminal.
 *
 * <p>{@code conf/logback.xml} and {@code conf/cli-logback.xml} name this class.
 */
public final class LogTextConverter extends ThrowableProxyConverter {

    private static final Pattern NEWLINE_IN_MESSAGE = Pattern.compile("\n(?!\t|Caused by: |\\z)");

    @Override
    public String convert(ILoggingEvent event) {
        String trace = NEWLINE_IN_MESSAGE.matcher(super.convert(event)).replaceAll("\n\t");
        return Controls.line(String.valueOf(event.getFormattedMessage())) + "\n" + Controls.shown(trace);
    }
}
