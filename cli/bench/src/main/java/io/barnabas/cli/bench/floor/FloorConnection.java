package io.barnabas.cli.bench.floor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests of one client. All produce requests that arrive in one read are stored with one write and one sync,
 * from the buffer that they were read into. A connection produces to, or fetches from, one topic only.
 */
final class FloorConnection {

    private static final int FIRST_BUFFER_BYTES = 64 << 10;
    /** Holds five requests of the producer's {@code max.request.size}. */
    private static final int FULL_BUFFER_BYTES = 8 << 20;

    private final SocketChannel client;
    private final FloorTopics topics;
    private final Responses responses;
    private final List<FloorTopic.Request> produced = new ArrayList<>();
    private @Nullable FloorTopic topic;

    FloorConnection(SocketChannel client, FloorTopics topics) {
        this.client = client;
        this.topics = topics;
        this.responses = new Responses(client);
    }

    void serve() throws IOException {
        ByteBuffer received = ByteBuffer.allocateDirect(FIRST_BUFFER_BYTES);
        while (client.read(received) >= 0) {
            boolean wasFilled = !received.hasRemaining();
            received.flip();
            while (hasFrame(received)) {
                int size = received.getInt();
                handle(received.slice(received.position(), size));
                received.position(received.position() + size);
            }
            storeProduced();
            if (wasFilled && received.capacity() < FULL_BUFFER_BYTES) {
                received = ByteBuffer.allocateDirect(FULL_BUFFER_BYTES).put(received);
            } else if (received.position() > 0) {
                received.compact();
            } else {
                // A part of one frame is at the start already, and need not be copied.
                received.position(received.limit()).limit(received.capacity());
            }
        }
    }

    private static boolean hasFrame(ByteBuffer received) throws IOException {
        if (received.remaining() < Integer.BYTES) {
            return false;
        }
        int size = received.getInt(received.position());
        if (size < 0 || size > FULL_BUFFER_BYTES - Integer.BYTES) {
            throw new IOException("a request of " + size + " bytes is not supported");
        }
        return received.remaining() - Integer.BYTES >= size;
    }

    private void handle(ByteBuffer frame) throws IOException {
        RequestHeader header = RequestHeader.parse(frame);
        ByteBufferAccessor body = new ByteBufferAccessor(frame);
        if (header.apiKey() == ApiKeys.PRODUCE) {
            ProduceRequestData request = new ProduceRequestData(body, header.apiVersion());
            for (ProduceRequestData.TopicProduceData named : request.topicData()) {
                use(named.name());
            }
            produced.add(new FloorTopic.Request(header, request));
            return;
        }
        storeProduced();
        if (header.apiKey() == ApiKeys.FETCH) {
            FetchRequestData request = new FetchRequestData(body, header.apiVersion());
            for (FetchRequestData.FetchTopic named : request.topics()) {
                use(named.topic());
            }
            topic().unread().fetch(header, request, responses.reserve());
        } else {
            responses.reserve().send(List.of(topics.answer(header, body, (InetSocketAddress)
                    client.getLocalAddress())));
        }
    }

    private void use(String name) throws IOException {
        FloorTopic named = topics.get(name);
        if (topic != null && !topic.equals(named)) {
            throw new IOException("a connection can use only one topic");
        }
        topic = named;
    }

    private FloorTopic topic() throws IOException {
        if (topic == null) {
            throw new IOException("the request names no topic");
        }
        return topic;
    }

    private void storeProduced() throws IOException {
        if (!produced.isEmpty()) {
            topic().produce(produced, responses.reserve());
            produced.clear();
        }
    }
}
