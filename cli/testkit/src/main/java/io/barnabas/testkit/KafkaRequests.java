package io.barnabas.testkit;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The requests that the kit sends. They are encoded here, because a project may have any Kafka client, or none. */
final class KafkaRequests {

    private static final int METADATA = 3;
    private static final int API_VERSIONS = 18;
    private static final int CREATE_TOPICS = 19;

    /** The last version without tagged fields. */
    private static final int CREATE_TOPICS_VERSION = 4;

    private static final int CORRELATION_ID = 1;
    private static final int PROBE_MS = 2_000;
    private static final int CREATE_MS = 60_000;
    private static final int MAX_RESPONSE = 1 << 20;

    private KafkaRequests() {}

    /** Whether a node serves. A connection does not show that, because a node binds its port earlier. */
    static boolean isAnswered(int port) {
        try {
            exchange(port, API_VERSIONS, 0, new byte[0], PROBE_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns when a node has all earlier changes of the metadata, for which it waits before it lists the topics. */
    static void awaitMetadata(int port) {
        try {
            exchange(port, METADATA, 0, new byte[Integer.BYTES], CREATE_MS);
        } catch (IOException e) {
            throw new UncheckedIOException("the node at port " + port + " does not answer", e);
        }
    }

    /** Creates a topic with the default replication factor. Returns the reason if the cluster refuses it. */
    static Optional<String> createTopic(int port, Definition.Topic topic) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream request = new DataOutputStream(bytes);
        request.writeInt(1); // topics
        writeString(request, topic.name());
        request.writeInt(topic.partitions());
        request.writeShort(-1); // replication factor
        request.writeInt(0); // assignments
        request.writeInt(topic.settings().size());
        for (Map.Entry<String, String> setting : topic.settings().entrySet()) {
            writeString(request, setting.getKey());
            writeString(request, setting.getValue());
        }
        request.writeInt(CREATE_MS);
        request.writeBoolean(false); // validate only

        ByteBuffer response = exchange(port, CREATE_TOPICS, CREATE_TOPICS_VERSION, bytes.toByteArray(), 2 * CREATE_MS);
        response.getInt(); // throttle time
        response.getInt(); // topics
        readString(response); // name
        short error = response.getShort();
        String message = readString(response);
        return error == 0 ? Optional.empty() : Optional.of((message + " (error " + error + ")").strip());
    }

    /** Sends a request, and returns the body of the response. */
    private static ByteBuffer exchange(int port, int api, int version, byte[] body, int timeoutMs) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream request = new DataOutputStream(bytes);
        request.writeInt(0); // size
        request.writeShort(api);
        request.writeShort(version);
        request.writeInt(CORRELATION_ID);
        writeString(request, "barnabas-testkit");
        request.write(body);
        byte[] frame = bytes.toByteArray();
        ByteBuffer.wrap(frame).putInt(frame.length - Integer.BYTES);

        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(Ports.HOST, port), timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(frame);
            DataInputStream input = new DataInputStream(socket.getInputStream());
            int size = input.readInt();
            if (size < Integer.BYTES || size > MAX_RESPONSE || input.readInt() != CORRELATION_ID) {
                throw new IOException("the answer from port " + port + " is not a Kafka response");
            }
            byte[] response = new byte[size - Integer.BYTES];
            input.readFully(response);
            return ByteBuffer.wrap(response);
        }
    }

    private static void writeString(DataOutputStream output, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException("a name or value is longer than " + Short.MAX_VALUE + " bytes");
        }
        output.writeShort(bytes.length);
        output.write(bytes);
    }

    /** Reads a string; a null one is empty. */
    private static String readString(ByteBuffer input) {
        byte[] bytes = new byte[Math.max(0, input.getShort())];
        input.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
