package io.barnabas.net.node;

import com.google.protobuf.ByteString;
import io.barnabas.net.admin.AdminApi;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.node.settings.RaftSettings;
import io.barnabas.net.proto.ClientQuestion;
import io.barnabas.net.proto.PeerQuery;
import io.barnabas.net.raft.SingleQuestion;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;

/** Asks the node on this machine as another node would. The node's own key, if it has one, serves as the login. */
public final class OwnNodeQuery {

    private OwnNodeQuery() {}

    /** Fails when the node does not run, or does not accept the key in its files. */
    public static <A> A ask(NodeConfig node, AdminApi<Nothing, A> api) throws IOException {
        short version = api.carrier().version();
        ClientQuestion.Builder question = ClientQuestion.newBuilder()
                .setApi(api.carrier().key().id)
                .setVersion(version)
                .setRequest(ByteString.copyFrom(MessageUtil.toByteBufferAccessor(api.request(Nothing.INSTANCE), version)
                        .buffer()));
        try {
            String clusterId = DataDirectory.identityOf(node.metadataDir())
                    .orElseThrow(() -> new IOException(node.metadataDir() + " is not formatted"))
                    .clusterId();
            ByteBuffer answer = SingleQuestion.ask(
                    RaftSettings.joinTransport(clusterId, node.raft().tls()),
                    node.nodeId(),
                    node.raft().partitionAddress().toString(),
                    PeerQuery.newBuilder()
                            .setClient(question)
                            .build()
                            .toByteString()
                            .asReadOnlyByteBuffer());
            ApiMessage response = api.emptyResponse();
            response.read(new ByteBufferAccessor(answer), version);
            return api.answerIn(response);
        } catch (AdminException | DataDirectoryException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
