package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica;
import io.barnabas.net.broker.connection.SliceRecords;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one partition for a fetch.
 *
 * @param data the partition's part of the response
 * @param replica the replica that was read; null after an error, and for a view
 */
record PartitionResult(
        PartitionData data, Kind kind, @Nullable PartitionReplica replica) {

    /** The kinds of result. After all but {@link #CAUGHT_UP} the next fetch of a session reads the partition again. */
    enum Kind {
        /** The client has all records. Another read gives the same result until the replica reports a change. */
        CAUGHT_UP,
        /** No records, but the result may change without a report of the replica. */
        UNSETTLED,
        /** There are records, but none was read: the first batch is too large, or not written to this replica's disk yet. */
        WITHHELD,
        /** The read has to be repeated when {@link PartitionReplica#whenAbove} says so. */
        LOADING,
        /** No records of {@code __consumer_offsets}. The read has to be repeated when the view says so. */
        AWAITS_VIEW,
        /** All records that the client may read. */
        RECORDS,
        /** Records up to a size limit, or to the end of a segment or a remote chunk. No wait makes such a read longer. */
        SOME_RECORDS,
        /** An error, a diverging epoch or another replica to read from. The fetch is answered at once. */
        ERROR
    }

    static PartitionResult error(PartitionData data) {
        return new PartitionResult(data, Kind.ERROR, null);
    }

    boolean isError() {
        return kind == Kind.ERROR;
    }

    int bytes() {
        return data.records().sizeInBytes();
    }

    long records() {
        return data.records() instanceof SliceRecords slice ? slice.offsetCount() : 0;
    }

    /** Releases records that will not be sent. */
    void release() {
        if (data.records() instanceof SliceRecords slice) {
            slice.release();
        }
    }
}
