/**
 * Reads a backup for {@code barnabas restore}, without any node: {@link BackupStore} finds the
 * clusters, a {@link StoredCluster} its topics, and a
 * {@link PartitionBackup} yields a partition's batches. Every call blocks.
 */
@NullMarked
package io.barnabas.net.feature.backup.read;

import org.jspecify.annotations.NullMarked;
