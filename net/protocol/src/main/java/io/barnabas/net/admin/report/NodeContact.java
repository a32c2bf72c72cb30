package io.barnabas.net.admin.report;

import io.barnabas.net.admin.field.Tags;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * The address at which a node listens for other nodes, for a new node that knows only its client port. ApiVersions has it in
 * tagged fields (KIP-482), because that request needs no login: a new node has a certificate, but no user.
 *
 * @param address host:port of the node's {@code partition.raft.listener}
 * @param clusterId empty for a client that has not logged in where it has to
 */
public record NodeContact(int nodeId, String address, Optional<String> clusterId) {

    private static final String SOFTWARE = "barnabas-join";
    private static final int MAX_RESPONSE_BYTES = 1 << 16;

    public static boolean isRequested(ApiVersionsRequestData request) {
        return request.clientSoftwareName().equals(SOFTWARE);
    }

    public void addTo(ApiVersionsResponseData response) {
        Tags.CONTACT_NODE.put(response, nodeId);
        Tags.CONTACT_ADDRESS.put(response, address);
        clusterId.ifPresent(id -> Tags.CONTACT_CLUSTER.put(response, id));
    }

    /** Asks the node at the other end of a socket; empty when that is a Kafka broker, or a node of an earlier release. */
    public static Optional<NodeContact> ask(Socket socket) throws IOException {
        short version = NodeRelease.API_VERSION;
        RequestHeader header = new RequestHeader(ApiKeys.API_VERSIONS, version, SOFTWARE, 0);
        ByteBuffer request = RequestUtils.serialize(
                header.data(),
                header.headerVersion(),
                new ApiVersionsRequestData().setClientSoftwareName(SOFTWARE).setClientSoftwareVersion("1"),
                version);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + request.remaining())
                        .putInt(request.remaining())
                        .put(request)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int size = in.readInt();
        if (size < 0 || size > MAX_RESPONSE_BYTES) {
            throw new IOException("the response is not in the Kafka protocol");
        }
        ByteBuffer response = ByteBuffer.wrap(in.readNBytes(size));
        try {
            ResponseHeader.parse(response, ApiKeys.API_VERSIONS.responseHeaderVersion(version));
            return in(new ApiVersionsResponseData(new ByteBufferAccessor(response), version));
        } catch (RuntimeException e) {
            throw new IOException("the response cannot be read", e);
        }
    }

    /** Reads the contact in a response; empty when it has none. */
    public static Optional<NodeContact> in(ApiVersionsResponseData response) {
        return Tags.CONTACT_NODE
                .numbers(response, 1)
                .flatMap(node -> Tags.CONTACT_ADDRESS
                        .text(response)
                        .map(address ->
                                new NodeContact((int) node.get(0), address, Tags.CONTACT_CLUSTER.text(response))));
    }
}
