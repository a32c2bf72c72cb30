package io.barnabas.net.common.config;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The value of the topic setting {@code follows}. Every value but the empty one closes a topic to ordinary producers, and has it
 * store each batch at the offset that the batch names. The form of the value says who has closed the topic.
 */
public sealed interface Follows permits Follows.None, Follows.Source, Follows.Lost, DrainMark, RestoreMark {

    /** An ordinary topic. */
    enum None implements Follows {
        INSTANCE
    }

    /**
     * A copy that a link or {@code barnabas follow} writes.
     *
     * @param text an {@link Origin}, unless an operator has set another value
     */
    record Source(String text) implements Follows {}

    /** A {@link LostTopic}, with the records that a reverse has truncated from the original. */
    record Lost(String original) implements Follows {

        private static final String PREFIX = "lost:";

        @Override
        public String toString() {
            return PREFIX + original;
        }
    }

    /** Reads the value in a topic's settings. */
    static Follows of(Map<String, String> settings) {
        return parse(TopicConfigs.FOLLOWS.in(settings));
    }

    static Follows parse(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return None.INSTANCE;
        }
        if (text.startsWith(Lost.PREFIX)) {
            return new Lost(text.substring(Lost.PREFIX.length()));
        }
        return RestoreMark.parse(text)
                .map(Follows.class::cast)
                .or(() -> DrainMark.parse(text))
                .orElseGet(() -> new Source(text));
    }

    /** Whether the topic is closed to ordinary producers. */
    default boolean isSet() {
        return this != None.INSTANCE;
    }

    /** Returns the mark of an unfinished restore, if this is one. */
    default Optional<RestoreMark> restore() {
        return this instanceof RestoreMark mark ? Optional.of(mark) : Optional.empty();
    }
}
