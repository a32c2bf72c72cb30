package io.barnabas.cli.bench.floor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/** Sends the responses of one connection in the order of their requests. */
final class Responses {

    private final SocketChannel client;
    private final Queue<Slot> slots = new ArrayDeque<>();

    /** The place of a response that may not be ready yet. */
    final class Slot {

        private @Nullable List<ByteBuffer> frames;

        /** Fills the slot with any number of frames, and sends all responses that no longer wait for an earlier one. */
        void send(List<ByteBuffer> ready) {
            synchronized (Responses.this) {
                frames = ready;
                flush();
            }
        }
    }

    Responses(SocketChannel client) {
        this.client = client;
    }

    synchronized Slot reserve() {
        Slot slot = new Slot();
        slots.add(slot);
        return slot;
    }

    private void flush() {
        List<ByteBuffer> due = new ArrayList<>();
        for (Slot next = slots.peek(); next != null && next.frames != null; next = slots.peek()) {
            due.addAll(next.frames);
            slots.remove();
        }
        try {
            Sockets.write(client, due);
        } catch (IOException e) {
            // The client has gone. The thread that reads its requests closes the connection.
        }
    }

    static ByteBuffer frame(RequestHeader request, ApiMessage body) {
        return frame(request, body, request.apiVersion());
    }

    static ByteBuffer frame(RequestHeader request, ApiMessage body, short version) {
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(request.correlationId());
        short headerVersion = request.apiKey().responseHeaderVersion(version);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        int size = header.size(cache, headerVersion) + body.size(cache, version);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        ByteBufferAccessor out = new ByteBufferAccessor(frame);
        header.write(out, cache, headerVersion);
        body.write(out, cache, version);
        return frame.flip();
    }
}
