/**
 * Reads a backup for {@code barnabas restore}, without any node: {@link io.barnabas.net.feature.backup.read.BackupStore} finds the
 * clusters, a {@link io.barnabas.net.feature.backup.read.StoredCluster} its topics, and a
 * {@link io.barnabas.net.feature.backup.read.PartitionBackup} yields a partition's batches. Every call blocks.
 */
@NullMarked
package io.barnabas.net.feature.backup.read;

import org.jspecify.annotations.NullMarked;
