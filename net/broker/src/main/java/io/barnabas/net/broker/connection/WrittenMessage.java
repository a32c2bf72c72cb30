package io.barnabas.net.broker.connection;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * A response that is encoded already, so that the event loop only has to copy its bytes.
 *
 * @param throttleMs for how long the client is throttled; the bytes tell it so
 */
record WrittenMessage(short apiKey, short version, ByteBuffer bytes, int throttleMs) implements ApiMessage {

    /** Encodes a response in that version. */
    static WrittenMessage of(ApiMessage body, short version, int throttleMs) {
        ByteBuffer bytes = version == 0 && body instanceof ListOffsetsResponseData offsets
                ? ListOffsetsV0.write(offsets)
                : MessageUtil.toByteBufferAccessor(body, version).buffer();
        return new WrittenMessage(body.apiKey(), version, bytes, throttleMs);
    }

    @Override
    public short lowestSupportedVersion() {
        return version;
    }

    @Override
    public short highestSupportedVersion() {
        return version;
    }

    @Override
    public void addSize(MessageSizeAccumulator size, ObjectSerializationCache cache, short ofVersion) {
        size.addBytes(bytes.remaining());
    }

    @Override
    public void write(Writable writable, ObjectSerializationCache cache, short ofVersion) {
        writable.writeByteBuffer(bytes);
    }

    @Override
    public void read(Readable readable, short ofVersion) {
        throw new UnsupportedOperationException("only to be sent");
    }

    @Override
    public List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }

    @Override
    public Message duplicate() {
        return this;
    }
}
