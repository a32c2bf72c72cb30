package io.barnabas.net.broker.http;

import io.barnabas.net.broker.BrokerView;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.time.Duration;
import java.util.List;

/**
 * The cookies of the console. They have no path, so a browser takes the directory of the route that sets them, which is the console's
 * own under any proxy. Their names include the cluster, because browsers send cookies to all ports of a host.
 */
record Cookies(BrokerView broker) {

    static final String SESSION = "session";

    /** Holds the secrets of a single sign-on until the user returns from the provider, possibly to another node. */
    static final String SIGN_ON = "sign-on";

    private String name(String purpose) {
        return "barnabas-" + purpose + "-"
                + Integer.toHexString(broker.image().clusterId().hashCode());
    }

    /** Returns all values: another path of the host may have a cookie of the same name. */
    List<String> read(HttpHeaders headers, String purpose) {
        String name = name(purpose);
        return headers.getAll(HttpHeaderNames.COOKIE).stream()
                .flatMap(header -> ServerCookieDecoder.LAX.decodeAll(header).stream())
                .filter(cookie -> cookie.name().equals(name))
                .map(Cookie::value)
                .toList();
    }

    /** Returns the header that sets a cookie, or removes it if its lifetime is zero. */
    HttpHeaders set(PageRequest request, String purpose, String value, Duration lifetime) {
        // The origin shows whether the browser uses TLS, also where a proxy ends it.
        boolean isSecure = !request.headers().get(HttpHeaderNames.ORIGIN, "").startsWith("http://");
        // Netty's encoder would add an expiry date by this node's clock.
        return new DefaultHttpHeaders()
                .add(
                        HttpHeaderNames.SET_COOKIE,
                        name(purpose) + "=" + value + "; Max-Age=" + lifetime.toSeconds() + "; HttpOnly; SameSite=Lax"
                                + (isSecure ? "; Secure" : ""));
    }
}
