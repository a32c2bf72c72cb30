package io.barnabas.cli.local;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Checks that a node answers on its client port. A connection alone does not show that: a node binds the port before it serves,
 * and the operating system accepts connections from then on. The probe needs neither a login nor a certificate.
 */
final class ClientPortProbe {

    private static final int CONNECT_MS = 500;
    private static final int CORRELATION_ID = 1;

    /** The types of the TLS records with which a server answers a ClientHello. */
    private static final int TLS_ALERT = 21;

    private static final int TLS_HANDSHAKE = 22;

    private ClientPortProbe() {}

    /** @param usesTls whether the port expects TLS; asked only when it accepts the connection */
    static boolean answers(InetSocketAddress address, BooleanSupplier usesTls, Duration timeout) {
        try (Socket socket = new Socket()) {
            // The system may give this socket the node's own port, and it would then connect to itself.
            socket.bind(new InetSocketAddress(0));
            if (socket.getLocalPort() == address.getPort()) {
                return false;
            }
            socket.connect(address, CONNECT_MS);
            socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
            return usesTls.getAsBoolean() ? answersClientHello(socket) : answersApiVersions(socket);
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean answersApiVersions(Socket socket) throws IOException {
        short version = 0;
        ByteBuffer request = new ApiVersionsRequest(new ApiVersionsRequestData(), version)
                .serializeWithHeader(new RequestHeader(ApiKeys.API_VERSIONS, version, "barnabas", CORRELATION_ID));
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + request.remaining())
                        .putInt(request.remaining())
                        .put(request)
                        .array());
        DataInputStream response = new DataInputStream(socket.getInputStream());
        return response.readInt() > Integer.BYTES && response.readInt() == CORRELATION_ID;
    }

    /** Begins a handshake and does not finish it, so no certificate is trusted and nothing else is sent. */
    private static boolean answersClientHello(Socket socket) throws IOException {
        SSLEngine client = tlsClient();
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        socket.getOutputStream().write(hello.array(), 0, hello.position());
        int recordType = socket.getInputStream().read();
        return recordType == TLS_HANDSHAKE || recordType == TLS_ALERT;
    }

    private static SSLEngine tlsClient() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            SSLEngine client = context.createSSLEngine();
            client.setUseClientMode(true);
            return client;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support TLS", e);
        }
    }
}
