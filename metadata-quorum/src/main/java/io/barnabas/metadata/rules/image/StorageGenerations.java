package io.barnabas.metadata.rules.image;

import java.util.Map;

/**
 * Numbers the directories that a topic has had in the remote storage. A generation is a series followed by 13 digits for an
 * index of the metadata log. Disabling tiering raises the index, which gives up the earlier directories of the series. A recovery
 * of the quorum draws a new series for each topic that is not tiered, because another history may have uploaded it.
 */
public final class StorageGenerations {
    /** The key of the generation among a topic's settings. */
    public static final String KEY = "remote.storage.generation";

    private static final long SERIES_LENGTH = 10_000_000_000_000L;

    /** A directory's name has room for 18 digits. */
    private static final int LAST_SERIES = 99_999;

    private StorageGenerations() {}

    /** Returns the generation of a topic whose tiering is disabled at an index. */
    public static String afterDisabling(Map<String, String> configs, long index) {
        return Long.toString(of(configs) / SERIES_LENGTH * SERIES_LENGTH + index);
    }

    /** Returns a generation of a random series. */
    public static String afterRecovery(long random, long index) {
        return Long.toString((1L + Math.floorMod(random, LAST_SERIES)) * SERIES_LENGTH + index);
    }

    /** Whether a topic with these settings has given up the directory of a generation. */
    public static boolean hasGivenUp(Map<String, String> configs, long generation) {
        long present = of(configs);
        return present > generation && present / SERIES_LENGTH == generation / SERIES_LENGTH;
    }

    private static long of(Map<String, String> configs) {
        return Long.parseLong(configs.getOrDefault(KEY, "0"));
    }
}
