package io.barnabas.net.feature.share.partition;

import io.barnabas.net.feature.share.rules.ShareLedger;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;

/** The result of {@link SharedPartition#acquire}. */
public sealed interface Found {
    /** Records that the member has acquired. */
    record Records(BaseRecords records, List<ShareLedger.Acquired> acquired) implements Found {}

    /**
     * No records are available now.
     *
     * @param changeMs in how many milliseconds there may be some, although no member does anything
     */
    record Nothing(OptionalLong changeMs) implements Found {}

    /** The records have to be read into the cache first. That read has just begun, or it waits for room. */
    record Reading() implements Found {}

    /** The partition cannot be read here, or not now. */
    record Failed(Errors error) implements Found {}
}
