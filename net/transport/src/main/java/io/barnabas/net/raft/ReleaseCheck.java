package io.barnabas.net.raft;

import io.barnabas.metadata.rules.image.FeatureLevels;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Keeps a node from connecting with a release that is too old for it. Both ends announce the newest feature level that they support.
 *
 * @param required the level that the other end must support
 */
record ReleaseCheck(IntSupplier required) {

    /** The highest level of a release that announces none. */
    static final int UNANNOUNCED = 10;

    static final ReleaseCheck NONE = new ReleaseCheck(() -> FeatureLevels.OLDEST);

    /** Returns the fields of a hello with this release's level. */
    static Map<Byte, String> withLevel(Map<Byte, String> fields) {
        Map<Byte, String> all = new HashMap<>(fields);
        all.put(Hello.LEVEL, Integer.toString(FeatureLevels.NEWEST));
        return all;
    }

    /** Returns why a hello is refused; empty when it is not. */
    Optional<String> refusal(Hello hello) {
        return refusal(hello.from(), newestLevel(hello));
    }

    static int newestLevel(Hello hello) {
        String level = hello.fields().getOrDefault(Hello.LEVEL, "");
        return level.matches("\\d{1,9}") ? Integer.parseInt(level) : UNANNOUNCED;
    }

    /** Returns why a node that supports a level is not accepted; empty when it is. */
    Optional<String> refusal(String node, int newestLevel) {
        int level = required.getAsInt();
        return newestLevel >= level
                ? Optional.empty()
                : Optional.of("node " + node + " runs a release that does not support feature level " + level
                        + "; stop it, and install the release of the other nodes");
    }
}
