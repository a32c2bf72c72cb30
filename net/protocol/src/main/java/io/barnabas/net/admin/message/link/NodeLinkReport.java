package io.barnabas.net.admin.message.link;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node's answer about one link.
 *
 * @param partitions the mirror partitions that the node leads
 * @param sync null unless the node synchronizes the link
 */
public record NodeLinkReport(
        List<PartitionReport> partitions, @Nullable SyncReport sync) {}
