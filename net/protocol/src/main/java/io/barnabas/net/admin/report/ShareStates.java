package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.message.share.UnfinishedRecords;
import java.util.Optional;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.StateBatch;

/**
 * Kafka's numbers for the delivery states of a share group's records, and a tagged field of our own beside them: the member
 * that holds the records.
 */
public final class ShareStates {

    /** The records wait for a member. */
    public static final byte AVAILABLE = 0;

    /** A member has acquired the records. */
    public static final byte ACQUIRED = 1;

    /** The records are processed. */
    public static final byte ACKNOWLEDGED = 2;

    /**
     * Is added to the stored delivery count of rejected records that wait for their dead letters. The sum is above every delivery
     * limit, so a count at the limit or above always means that the records are not delivered again.
     */
    public static final int REJECTED = 1_000;

    private ShareStates() {}

    /** Returns how often the records were delivered. */
    public static int deliveries(StateBatch batch) {
        return batch.deliveryCount() % REJECTED;
    }

    /** Returns delivered, unfinished records as a state batch, for the pages and tools that show a group's progress. */
    public static StateBatch of(UnfinishedRecords records) {
        StateBatch batch = new StateBatch()
                .setFirstOffset(records.firstOffset())
                .setLastOffset(records.lastOffset())
                .setDeliveryState(records.member().isPresent() ? ACQUIRED : AVAILABLE)
                .setDeliveryCount((short) records.deliveries());
        records.member().ifPresent(member -> Tags.SHARE_MEMBER.put(batch, member));
        return batch;
    }

    /** Whether the records are delivered, and still to be finished. */
    public static boolean isUnderWay(StateBatch batch) {
        return (batch.deliveryState() == AVAILABLE && batch.deliveryCount() > 0) || batch.deliveryState() == ACQUIRED;
    }

    /** Reads the records back from a batch that {@link #of} has made. */
    public static UnfinishedRecords read(StateBatch batch) {
        Optional<String> member = Tags.SHARE_MEMBER.text(batch);
        return new UnfinishedRecords(batch.firstOffset(), batch.lastOffset(), deliveries(batch), member);
    }
}
