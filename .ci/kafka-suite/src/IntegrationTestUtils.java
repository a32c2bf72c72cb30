package org.apache.kafka.server;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** The exchange of raw requests, in place of Kafka's class of this name: with a timeout, and without one long wait. */
public final class IntegrationTestUtils {

    private static final int TIMEOUT_MS = 20_000;

    /** The wait of a fetch that opens a share session. The tests send it to empty partitions, and would wait 5 s for each. */
    private static final int OPENING_WAIT_MS = 400;

    private IntegrationTestUtils() {}

    public static <T extends AbstractResponse> T connectAndReceive(AbstractRequest request, int port)
            throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return sendAndReceive(request, socket);
        }
    }

    public static <T extends AbstractResponse> T sendAndReceive(AbstractRequest request, Socket socket)
            throws IOException {
        if (request.data() instanceof ShareFetchRequestData fetch && fetch.shareSessionEpoch() == 0) {
            fetch.setMaxWaitMs(Math.min(fetch.maxWaitMs(), OPENING_WAIT_MS));
        }
        sendRequest(
                socket,
                Utils.toArray(request.serializeWithHeader(nextRequestHeader(request.apiKey(), request.version()))));
        return receive(socket, request.apiKey(), request.version());
    }

    public static RequestHeader nextRequestHeader(ApiKeys api, short version) {
        return new RequestHeader(api, version, "client-id", 0);
    }

    public static void sendRequest(Socket socket, byte[] request) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + request.length);
        socket.getOutputStream().write(frame.putInt(request.length).put(request).array());
    }

    @SuppressWarnings("unchecked")
    public static <T extends AbstractResponse> T receive(Socket socket, ApiKeys api, short version) throws IOException {
        socket.setSoTimeout(TIMEOUT_MS);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return (T) AbstractResponse.parseResponse(
                ByteBuffer.wrap(in.readNBytes(in.readInt())), nextRequestHeader(api, version));
    }
}
