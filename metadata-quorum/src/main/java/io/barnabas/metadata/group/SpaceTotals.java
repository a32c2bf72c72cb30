package io.barnabas.metadata.group;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Space;
import io.barnabas.metadata.rules.image.Space.Total;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits new groups and transactional ids while their space has room. It counts the shards that this node serves in memory, and
 * all others in the store. Only the coordinator's thread uses this class.
 */
final class SpaceTotals {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceTotals.class);

    /** A full space is not counted again for this long, so that its clients cannot keep the coordinator busy. */
    private static final long REFUSED_FOR_MS = 1_000;

    private static final long LOG_EVERY_MS = 60_000;

    private final Map<Integer, Shard> shards;
    private final GroupRecords records;
    private final Map<Limit, Refused> refused = new HashMap<>();

    private record Limit(Space space, Total total) {}

    private record Refused(String reason, long countedMs, long loggedMs) {}

    SpaceTotals(Map<Integer, Shard> shards, GroupRecords records) {
        this.shards = shards;
        this.records = records;
    }

    /** Returns why a new group or transactional id is refused. Many responses have no message, so it is logged too. */
    Optional<String> refusal(Total total, String id, MetadataImage image, long nowMs) {
        Space space = image.spaces()
                .of(id)
                .filter(one -> one.limit(total).isPresent())
                .orElse(null);
        if (space == null) {
            return Optional.empty();
        }
        refused.values().removeIf(one -> Math.abs(nowMs - one.loggedMs()) >= LOG_EVERY_MS);
        Refused last = refused.get(new Limit(space, total));
        if (last != null && Math.abs(nowMs - last.countedMs()) < REFUSED_FOR_MS) {
            return Optional.of(last.reason());
        }
        long used = count(total, space.prefix());
        if (used < space.limit(total).orElseThrow()) {
            return Optional.empty();
        }
        String reason = space.refusal(total, used, used + 1);
        if (last == null) {
            LOG.warn("new {} are rejected: {}", total.noun(), reason);
        }
        refused.put(new Limit(space, total), new Refused(reason, nowMs, last == null ? nowMs : last.loggedMs()));
        return Optional.of(reason);
    }

    private long count(Total total, String prefix) {
        boolean ofTransactions = total == Total.TRANSACTIONAL_IDS;
        long count = 0;
        for (int number = 0; number < GroupShards.COUNT; number++) {
            Shard shard = shards.get(number);
            count += shard == null || shard.isLoading()
                    ? records.count(number, prefix, ofTransactions)
                    : shard.count(prefix, ofTransactions);
        }
        return count;
    }
}
