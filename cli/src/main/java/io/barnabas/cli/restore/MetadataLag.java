package io.barnabas.cli.restore;

import java.time.Duration;

/**
 * The time for which a node may answer from old metadata. A restore repeats a request for this time before it believes a bad answer.
 *
 * @param settings the time for which a leader may refuse records because it lacks the topic's newest settings
 * @param topics the time for which a node may still lack a new topic, or show the deleted one of its name
 */
record MetadataLag(Duration settings, Duration topics) {

    static final MetadataLag USUAL = new MetadataLag(Duration.ofSeconds(3), Duration.ofSeconds(5));
}
