package io.barnabas.net.admin.message.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barnabas.net.common.text.CatchUp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node's answer about one link.
 *
 * @param partitions the mirror partitions that the node leads
 * @param sync null unless the node synchronizes the link
 * @param catchUp the records that those of the partitions lack which lag too much; null from a node of release 0.4.0
 */
public record NodeLinkReport(
        List<PartitionReport> partitions,
        @Nullable SyncReport sync,
        @JsonInclude(JsonInclude.Include.NON_NULL) CatchUp.@Nullable Trend catchUp) {}
