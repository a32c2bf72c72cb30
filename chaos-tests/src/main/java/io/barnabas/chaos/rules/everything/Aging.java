package io.barnabas.chaos.rules.everything;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The speed at which a plan's cluster ages. Retentions, expiries and the periods of maintenance are scaled, each down to a minimum.
 * Clocks, failure detection and leases are not.
 *
 * @param daySeconds the time in which a day passes
 */
public record Aging(int daySeconds) {

    private static final int REAL_DAY_SECONDS = 86_400;
    public static final Aging NONE = new Aging(REAL_DAY_SECONDS);

    /** Longer than a plan's clients retry a request (20 s) in their longest transaction (30 s). */
    private static final Duration BEYOND_RETRIES = ofSeconds(60);

    /** The shortest period of maintenance that leaves processor time for the clients. */
    private static final Duration PERIOD = ofSeconds(1);

    /** The settings that are scaled, with their defaults and minimums. */
    public enum Scaled {
        LOG_ROLL_MS(ofDays(7), ofSeconds(5)),
        /** No retry depends on it. A consumer does, so a plan restores the default before it reads the last values. */
        LOG_CLEANER_DELETE_RETENTION_MS(ofDays(1), ofSeconds(3)),
        LOG_CLEANER_BACKOFF_MS(ofSeconds(15), PERIOD),
        LOG_RETENTION_CHECK_INTERVAL_MS(ofMinutes(5), PERIOD),
        /** The minimum is the lowest valid value. */
        LOG_SCRUB_INTERVAL_HOURS(ofDays(7), ofHours(1)),
        PRODUCER_ID_EXPIRATION_MS(ofDays(1), BEYOND_RETRIES),
        TRANSACTIONAL_ID_EXPIRATION_MS(ofDays(7), BEYOND_RETRIES),
        OFFSETS_RETENTION_MINUTES(ofDays(7), BEYOND_RETRIES),
        OFFSETS_RETENTION_CHECK_INTERVAL_MS(ofMinutes(10), PERIOD),
        DELEGATION_TOKEN_MAX_LIFETIME_MS(ofDays(7), BEYOND_RETRIES),
        DELEGATION_TOKEN_EXPIRY_TIME_MS(ofDays(1), BEYOND_RETRIES),
        DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS(ofHours(1), PERIOD),
        LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS(ofMinutes(5), ofSeconds(5)),
        /** The minimum is longer than a replica stays in the ISR. */
        BALANCE_HEAL_AFTER_MS(ofMinutes(15), ofSeconds(15)),
        BALANCE_INTERVAL_MS(ofSeconds(30), ofSeconds(2)),
        BALANCE_MANUAL_HOLD_MS(ofDays(1), BEYOND_RETRIES),
        BALANCE_TRAFFIC_WINDOW_MS(ofHours(1), BEYOND_RETRIES),
        STORAGE_BACKUP_INTERVAL_MS(ofMinutes(1), PERIOD),
        STORAGE_BACKUP_RETENTION_MS(ofDays(7), BEYOND_RETRIES);

        private final Duration usual;
        private final Duration minimum;

        Scaled(Duration usual, Duration minimum) {
            this.usual = usual;
            this.minimum = minimum;
        }

        String key() {
            return PlanText.word(this).replace('-', '.');
        }
    }

    public Aging {
        RandomPlan.requireWithin("day-seconds", daySeconds, 1, REAL_DAY_SECONDS);
    }

    public boolean isScaled() {
        return !equals(NONE);
    }

    /** Returns the value of a setting, which is a whole number of its unit. */
    public Duration of(Scaled setting) {
        Duration scaled = setting.usual.multipliedBy(daySeconds).dividedBy(REAL_DAY_SECONDS);
        return Collections.max(List.of(scaled, setting.minimum)).truncatedTo(unit(setting));
    }

    /** Returns the settings for the files of the nodes. */
    public Map<String, String> nodeSettings() {
        return settings(false);
    }

    /** Returns the settings of the remote storage, which only a running cluster accepts. */
    public Map<String, String> storageSettings() {
        return settings(true);
    }

    private Map<String, String> settings(boolean ofStorage) {
        return Stream.of(Scaled.values())
                .filter(setting -> isScaled() && setting.key().startsWith("storage.") == ofStorage)
                .collect(Collectors.toMap(
                        Scaled::key,
                        setting -> Long.toString(
                                of(setting).dividedBy(unit(setting).getDuration()))));
    }

    private static ChronoUnit unit(Scaled setting) {
        String suffix = setting.name().substring(setting.name().lastIndexOf('_') + 1);
        return suffix.equals("MS") ? ChronoUnit.MILLIS : ChronoUnit.valueOf(suffix);
    }
}
