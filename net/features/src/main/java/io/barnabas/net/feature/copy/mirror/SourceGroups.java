package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.compare.rules.Item;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.GroupListing;

/** Selects the groups of another cluster whose positions are copied. */
public final class SourceGroups {

    private static final String SHARE = "share";
    private static final Set<String> PROTOCOLS = Set.of("", "consumer", "streams", SHARE);

    private SourceGroups() {}

    /** Returns the consumer groups, Streams groups and share groups. Others, such as those of Kafka Connect, have no positions. */
    public static List<Item> withPositions(Collection<GroupListing> groups) {
        return groups.stream()
                .filter(group -> PROTOCOLS.contains(group.protocol()))
                .map(group -> Item.group(group.groupId(), group.protocol().equals(SHARE)))
                .toList();
    }
}
