package io.barnabas.net.broker.api.config;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.barnabas.net.common.text.Spelling;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.LoggerFactory;

/** The log levels of this process, Kafka's broker loggers (KIP-412). A change lasts until the node restarts. */
final class NodeLoggers {

    private static final String ROOT = "root";
    private static final List<String> LEVELS = List.of("TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF");

    /** The levels that changed loggers have in {@code logback.xml}; empty for one that inherits its level. */
    private static final Map<String, Optional<Level>> CONFIGURED = new HashMap<>();

    private NodeLoggers() {}

    /** The effective level of each logger, by name. */
    static SortedMap<String, String> levels() {
        SortedMap<String, String> levels = new TreeMap<>();
        loggers()
                .forEach((name, logger) ->
                        levels.put(name, logger.getEffectiveLevel().toString()));
        return levels;
    }

    private static Map<String, Logger> loggers() {
        Map<String, Logger> loggers = new HashMap<>();
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            for (Logger logger : context.getLoggerList()) {
                loggers.put(logger.getName().equals(Logger.ROOT_LOGGER_NAME) ? ROOT : logger.getName(), logger);
            }
        }
        return loggers;
    }

    /** Sets levels and gives others back to {@code logback.xml}, all of them or none. */
    static synchronized ConfigChanges.Result alter(ConfigChanges.Change.Alter change, boolean validateOnly) {
        Map<String, Logger> loggers = loggers();
        Optional<String> validationError = Stream.concat(change.set().keySet().stream(), change.unset().stream())
                .filter(name -> !loggers.containsKey(name))
                .findFirst()
                .map(name -> "logger '" + name + "' does not exist" + Spelling.suggestion(name, loggers.keySet()))
                .or(() -> change.set().values().stream()
                        .filter(level -> !LEVELS.contains(level.strip().toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .map(level -> "'" + level + "' is not a valid log level; expected one of "
                                + String.join(", ", LEVELS)));
        if (validationError.isPresent()) {
            return new ConfigChanges.Result(Errors.INVALID_CONFIG, validationError.get());
        }
        if (change.unset().contains(ROOT)) {
            return new ConfigChanges.Result(
                    Errors.INVALID_REQUEST,
                    "the level of the root logger cannot be deleted; set a different level instead");
        }
        if (!validateOnly) {
            loggers.forEach((name, logger) -> {
                String level = change.set().get(name);
                if (level != null) {
                    CONFIGURED.putIfAbsent(name, Optional.ofNullable(logger.getLevel()));
                    // Logback has no FATAL.
                    logger.setLevel(Level.toLevel(level, Level.ERROR));
                } else if (change.unset().contains(name) && CONFIGURED.containsKey(name)) {
                    logger.setLevel(CONFIGURED.get(name).orElse(null));
                }
            });
        }
        return ConfigChanges.Result.DONE;
    }
}
