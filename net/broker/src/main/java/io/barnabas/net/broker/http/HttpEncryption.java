package io.barnabas.net.broker.http;

import io.barnabas.net.broker.security.access.PendingSafeguards;
import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.tls.ListenerTls;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** The TLS of a node's HTTP ports. While that is pending, they also serve clients without it. */
public record HttpEncryption(Optional<ListenerTls> tls, PendingSafeguards pending) {

    public static final HttpEncryption NONE = new HttpEncryption(Optional.empty(), PendingSafeguards.NONE);

    public String scheme() {
        return tls.isPresent() ? "https" : "http";
    }

    void addTo(Channel channel) {
        tls.ifPresent(encrypting -> channel.pipeline()
                .addLast(
                        pending.has(Safeguard.HTTP_TLS)
                                ? encrypting.context().ifClientUsesTls(() -> encrypting.newHandler(channel))
                                : encrypting.newHandler(channel)));
    }

    /** Notes a request that has come without TLS. */
    void check(Channel channel, String path) {
        if (pending.has(Safeguard.HTTP_TLS) && channel.pipeline().get(SslHandler.class) == null) {
            InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
            pending.note(
                    List.of(Safeguard.HTTP_TLS, path),
                    remote,
                    () -> remote.getAddress().getHostAddress() + " requests " + path + " without HTTPS");
        }
    }
}
