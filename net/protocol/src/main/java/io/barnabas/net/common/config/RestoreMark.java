package io.barnabas.net.common.config;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of the setting {@code follows} on a topic that is being restored, by which a later run recognises its own copy.
 *
 * @param topic the topic's directory in the store, or its id when it has none
 */
public record RestoreMark(String storageId, String topic, OptionalLong untilMs) implements Follows {

    private static final Pattern MARK = Pattern.compile("restore:([^/]*)/([^@]+)(?:@(-?\\d{1,18}))?");

    private static final String SET_ASIDE = "set-aside";

    /** Returns the mark of a restore from set-aside logs, which the text identifies. */
    public static RestoreMark ofSetAside(String logs) {
        return new RestoreMark(SET_ASIDE, logs, OptionalLong.empty());
    }

    /** Reads a value of {@code follows}; empty when no restore has set it. */
    static Optional<RestoreMark> parse(String follows) {
        Matcher parts = MARK.matcher(follows);
        return parts.matches()
                ? Optional.of(new RestoreMark(
                        parts.group(1),
                        parts.group(2),
                        parts.group(3) == null
                                ? OptionalLong.empty()
                                : OptionalLong.of(Long.parseLong(parts.group(3)))))
                : Optional.empty();
    }

    /** The options of the restore that set this mark, or its command if that is not {@code barnabas restore}. */
    public String options() {
        if (storageId.equals(SET_ASIDE)) {
            return "'barnabas set-aside restore'";
        }
        return "--cluster " + storageId
                + (untilMs.isPresent() ? " --until " + Instant.ofEpochMilli(untilMs.getAsLong()) : "");
    }

    /** Returns the sentence that says how to finish the restore. */
    public String advice() {
        return storageId.equals(SET_ASIDE)
                ? "If " + options() + " is no longer running, run it again"
                : "If 'barnabas restore' is no longer running, run it again (" + options() + ")";
    }

    @Override
    public String toString() {
        return "restore:" + storageId + "/" + topic + (untilMs.isPresent() ? "@" + untilMs.getAsLong() : "");
    }
}
