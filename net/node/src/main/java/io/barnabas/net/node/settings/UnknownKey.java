package io.barnabas.net.node.settings;

import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.common.config.SecurityKeys;
import io.barnabas.net.common.config.Setting;
import io.barnabas.net.common.text.Spelling;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges keys of {@code node.properties} that this release does not know. Most are left out, as Kafka does, since they may
 * be those of a later release from which the node is downgraded. A key that looks like a setting about who may connect stops
 * the start: without it the node might let everybody in.
 */
final class UnknownKey {

    private static final Set<String> PROTECTING = Stream.concat(
                    SecurityKeys.names().stream(),
                    Stream.of(
                                    NodeKeys.LISTENERS,
                                    NodeKeys.ADVERTISED_LISTENERS,
                                    NodeKeys.LISTENER_SECURITY_PROTOCOL_MAP)
                            .map(Setting::name))
            .collect(Collectors.toUnmodifiableSet());

    /** First words that only the protecting keys have, as {@code ssl}. */
    private static final Set<String> FAMILIES = families();

    /** The largest edit distance that counts as a misspelling. */
    private static final int SLIP = 2;

    private UnknownKey() {}

    /** Whether a key looks like one that decides who may connect: by its first word, or as a misspelling. */
    static boolean mayProtect(String name) {
        String key = name.toLowerCase(Locale.ROOT);
        return FAMILIES.contains(firstWord(key))
                || PROTECTING.stream().anyMatch(known -> Spelling.distance(known, key) <= SLIP);
    }

    /** Returns the known key that is most like this one. */
    static String nearest(String name) {
        return Spelling.closest(name.toLowerCase(Locale.ROOT), NodeKeys.all().keySet());
    }

    private static Set<String> families() {
        Set<String> words = new HashSet<>();
        PROTECTING.forEach(key -> words.add(firstWord(key)));
        NodeKeys.all().keySet().stream()
                .filter(key -> !PROTECTING.contains(key))
                .forEach(key -> words.remove(firstWord(key)));
        return Set.copyOf(words);
    }

    private static String firstWord(String name) {
        return name.split("\\.", 2)[0];
    }
}
