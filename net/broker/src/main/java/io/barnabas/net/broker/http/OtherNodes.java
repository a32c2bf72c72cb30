package io.barnabas.net.broker.http;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.proto.PageAnswer;
import io.barnabas.net.proto.PageQuestion;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Forwards requests for pages of another node, which {@code node=N} in the query names. */
public final class OtherNodes {

    static final String NODE = "node";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_DOCUMENT_BYTES = 4 << 20;

    private final PeerAccess broker;

    OtherNodes(PeerAccess broker) {
        this.broker = broker;
    }

    /** Whether a request asks for a page of another node. */
    boolean isMeant(PageRequest request) throws RefusedException {
        return request.number(NODE, broker.nodeId()) != broker.nodeId();
    }

    Reply ask(PageRequest request) throws RefusedException, InterruptedException {
        if (!request.method().equals(HttpMethod.GET)) {
            throw new RefusedException(405, "only GET requests are forwarded to other nodes");
        }
        int id = (int) request.number(NODE, broker.nodeId(), Integer.MIN_VALUE, Integer.MAX_VALUE);
        NodeInfo node = broker.image().node(id).orElseThrow(() -> new RefusedException(404, "there is no node " + id));
        PageAnswer answer = Questions.await(broker.peers().ask(node, question(request), TIMEOUT));
        return new Reply.Whole(
                answer.getStatus(), answer.getType(), answer.getBody().toByteArray());
    }

    public static PageQuestion question(PageRequest request) {
        return PageQuestion.newBuilder()
                .setPath(request.path())
                .putAllQuery(request.query().entrySet().stream()
                        .filter(part -> !part.getKey().equals(NODE))
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, part -> part.getValue().getFirst())))
                .setPrincipal(request.principal())
                .addAllGroups(request.user().groups())
                .setAddress(request.remote().getAddress().getHostAddress())
                .build();
    }

    /** Returns a request with its method and its body. */
    public static PageQuestion whole(PageRequest request) {
        return question(request).toBuilder()
                .setMethod(request.method().name())
                .setUri(request.uri())
                .setBody(ByteString.copyFrom(request.body()))
                .build();
    }

    static PageRequest requestOf(PageQuestion question) {
        boolean isWhole = !question.getMethod().isEmpty();
        return new PageRequest(
                isWhole ? HttpMethod.valueOf(question.getMethod()) : HttpMethod.GET,
                isWhole ? question.getUri() : question.getPath(),
                question.getPath(),
                isWhole
                        ? new QueryStringDecoder(question.getUri()).parameters()
                        : question.getQueryMap().entrySet().stream()
                                .collect(Collectors.toMap(Map.Entry::getKey, part -> List.of(part.getValue()))),
                EmptyHttpHeaders.INSTANCE,
                question.getBody().toByteArray(),
                new Identity(question.getPrincipal(), Set.copyOf(question.getGroupsList())),
                new InetSocketAddress(InetAddress.ofLiteral(question.getAddress()), 0));
    }

    private static Reply whole(Reply.Document document) throws IOException {
        var body = new ByteArrayOutputStream() {
            boolean isCut;

            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                isCut |= size() + length > MAX_DOCUMENT_BYTES;
                if (!isCut) {
                    super.write(bytes, offset, length);
                }
            }
        };
        document.write(body);
        return body.isCut
                ? Reply.text(502, "the page is too large to be forwarded; request it from the node itself")
                : new Reply.Whole(200, document.type(), body.toByteArray());
    }

    static PageAnswer answer(Reply reply) throws IOException {
        if (reply instanceof Reply.Document document) {
            return answer(whole(document));
        }
        if (!(reply instanceof Reply.Whole whole)) {
            throw new IOException("the page is streamed");
        }
        return PageAnswer.newBuilder()
                .setStatus(whole.status())
                .setType(whole.type())
                .setBody(ByteString.copyFrom(whole.body()))
                .build();
    }
}
