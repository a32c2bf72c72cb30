package io.barnabas.seeds;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedFieldValues;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.slf4j.LoggerFactory;

/**
 * Fails a test during which an internal error was logged: in its JVM, or by a node process below one of its {@link TempDir} fields.
 * Of tests that overlap, the first to end fails. Registers itself in all modules.
 */
public final class NoInternalErrors
        implements LauncherSessionListener, BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    /** Only named, since the tests of its module depend on this one. */
    private static final String HANDLER = "io.barnabas.tasks.InternalErrors";

    private static final BlockingQueue<String> LOGGED = new LinkedBlockingQueue<>(1_000);

    private static final AppenderBase<ILoggingEvent> COLLECTOR = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().startsWith(NodeLogs.INTERNAL_ERROR)) {
                LOGGED.offer(
                        event.getFormattedMessage() + "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
        }
    };

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        System.setProperty("junit.jupiter.extensions.autodetection.enabled", "true");
    }

    /** Repeated for each class, since tests reconfigure the log, and Awaitility replaces the handler of uncaught exceptions. */
    @Override
    public void beforeAll(ExtensionContext context) {
        Logger log = (Logger) LoggerFactory.getLogger(HANDLER);
        // A repeated error has this level.
        log.setLevel(Level.DEBUG);
        COLLECTOR.start();
        log.addAppender(COLLECTOR);
        ReflectionSupport.tryToLoadClass(HANDLER)
                .ifSuccess(handler -> ReflectionSupport.invokeMethod(
                        ReflectionSupport.findMethod(handler, "watchThreads").orElseThrow(), null));
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        check(context, findAnnotatedFieldValues(context.getRequiredTestInstance(), TempDir.class, Path.class));
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        check(context, findAnnotatedFieldValues(context.getRequiredTestClass(), TempDir.class, Path.class));
    }

    private static void check(ExtensionContext context, List<Path> directories) throws IOException {
        List<String> errors = new ArrayList<>();
        LOGGED.drainTo(errors);
        for (Path directory : directories) {
            // The field is null if the set-up has failed.
            if (directory != null) {
                errors.addAll(NodeLogs.internalErrorsBelow(directory));
            }
        }
        List<String> planted = findAnnotation(context.getRequiredTestClass(), PlantsInternalError.class)
                .map(declared -> List.of(declared.value()))
                .orElse(List.of());
        errors.removeIf(
                error -> planted.stream().anyMatch(error.lines().findFirst().orElseThrow()::contains));
        if (!errors.isEmpty()) {
            throw new AssertionError("internal errors: " + errors.size() + ". The first is: " + errors.getFirst());
        }
    }
}
