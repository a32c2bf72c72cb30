/**
 * The backup of the metadata. {@link MetadataBackups} runs on the quorum's leader: it writes backups
 * beside the tiered topics, thins them out, and purges deleted topics.
 *
 * <pre>
 *   STORAGE_ID/metadata/TIME-TERM-TOPICS.jsonl.gz   a backup
 *   STORAGE_ID/deleted/TOPIC_ID.GENERATION          when a topic's directory was found to be unused
 * </pre>
 */
@NullMarked
package io.barnabas.net.feature.backup;

import org.jspecify.annotations.NullMarked;
