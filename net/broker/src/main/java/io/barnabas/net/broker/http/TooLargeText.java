package io.barnabas.net.broker.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageEncoder;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Adds a text that names the limit to the empty response with which Netty rejects a large request body. */
final class TooLargeText extends MessageToMessageEncoder<FullHttpResponse> {

    private final int maxBytes;

    TooLargeText(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public boolean acceptOutboundMessage(Object message) {
        return message instanceof FullHttpResponse response
                && response.status().equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)
                && !response.content().isReadable();
    }

    @Override
    protected void encode(ChannelHandlerContext channel, FullHttpResponse empty, List<Object> out) {
        FullHttpResponse response = empty.replace(Unpooled.copiedBuffer(
                "the request body is too large; the limit is " + maxBytes + " bytes\n", StandardCharsets.UTF_8));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
        HttpUtil.setContentLength(response, response.content().readableBytes());
        out.add(response);
    }
}
