package io.barnabas.net.admin.message.link;

import java.util.List;

/**
 * The result of creating or updating a link.
 *
 * @param selected the source's topics that the link mirrors now, sorted; none if an update has kept the selection
 * @param partitions the number of their partitions
 * @param released the mirror topics that the link no longer selects; they stay read-only
 */
public record LinkChange(
        LinkView link, List<String> selected, int partitions, List<String> released, List<String> warnings) {}
