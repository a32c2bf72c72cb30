package io.barnabas.cli.shared;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Finds out why a Kafka client without TLS gets no answer from a port that accepts connections, by greeting the port with TLS. */
final class ListenerProbe {

    private static final int TIMEOUT_MS = 2_000;

    private ListenerProbe() {}

    /** What speaks at the first address that answers, if that is not Kafka's protocol without TLS. */
    static Optional<String> otherProtocol(List<InetSocketAddress> addresses) {
        for (InetSocketAddress address : addresses) {
            try (Socket socket = new Socket()) {
                socket.connect(address, TIMEOUT_MS);
                socket.setSoTimeout(TIMEOUT_MS);
                return answer(socket, address);
            } catch (IOException e) {
                // The next one may tell.
            }
        }
        return Optional.empty();
    }

    private static Optional<String> answer(Socket socket, InetSocketAddress address) throws IOException {
        String port = address.getHostString() + ":" + address.getPort();
        String tls = port + " requires TLS, but this command is not configured for it. Use --client-config with a file"
                + " that sets 'security.protocol=SASL_SSL' (or SSL); 'barnabas user add NAME --save FILE'"
                + " writes such a file";
        try (SSLSocket secure = (SSLSocket) ((SSLSocketFactory) SSLSocketFactory.getDefault())
                .createSocket(socket, address.getHostString(), address.getPort(), false)) {
            secure.startHandshake();
            return Optional.of(tls);
        } catch (SSLHandshakeException e) {
            // Kafka's listeners without TLS close the connection; one with TLS may refuse this client for other
            // reasons.
            return e.getCause() instanceof EOFException ? Optional.empty() : Optional.of(tls);
        } catch (SSLException e) {
            return Optional.of(port + " does not speak the Kafka protocol; check that it is not the console port");
        }
    }
}
