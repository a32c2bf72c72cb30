package io.barnabas.net.broker.connection;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads and writes version 0 of ListOffsets, which Kafka 4 and its generated classes have dropped. Burrow 1.2 sends it without
 * asking for the node's versions. It is not advertised, and answers only for the start and the end of a partition.
 */
final class ListOffsetsV0 {

    /** Stands for a time, for which version 0 would list the starts of segments. The handler refuses it. */
    private static final long UNSUPPORTED_TIME = Long.MIN_VALUE;

    private ListOffsetsV0() {}

    static boolean is(short key, short version) {
        return key == ApiKeys.LIST_OFFSETS.id && version == 0;
    }

    static ListOffsetsRequestData read(Readable in) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(in.readInt());
        for (int topics = in.readInt(); topics > 0; topics--) {
            ListOffsetsTopic topic = new ListOffsetsTopic().setName(in.readString(in.readShort()));
            request.topics().add(topic);
            for (int partitions = in.readInt(); partitions > 0; partitions--) {
                int partition = in.readInt();
                long time = in.readLong();
                in.readInt(); // the most offsets to return
                boolean isBound =
                        time == ListOffsetsRequest.EARLIEST_TIMESTAMP || time == ListOffsetsRequest.LATEST_TIMESTAMP;
                topic.partitions()
                        .add(new ListOffsetsPartition()
                                .setPartitionIndex(partition)
                                .setTimestamp(isBound ? time : UNSUPPORTED_TIME));
            }
        }
        return request;
    }

    static ByteBuffer write(ListOffsetsResponseData response) {
        // Version 1 has the same fields, except for a time in place of the number of offsets, so it is longer.
        ByteBuffer out = ByteBuffer.allocate(response.size(new ObjectSerializationCache(), (short) 1));
        out.putInt(response.topics().size());
        for (ListOffsetsTopicResponse topic : response.topics()) {
            byte[] name = topic.name().getBytes(StandardCharsets.UTF_8);
            out.putShort((short) name.length)
                    .put(name)
                    .putInt(topic.partitions().size());
            for (ListOffsetsPartitionResponse partition : topic.partitions()) {
                out.putInt(partition.partitionIndex()).putShort(partition.errorCode());
                if (partition.errorCode() == Errors.NONE.code()) {
                    out.putInt(1).putLong(partition.offset());
                } else {
                    out.putInt(0);
                }
            }
        }
        return out.flip();
    }
}
