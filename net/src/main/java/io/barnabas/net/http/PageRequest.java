package io.barnabas.net.http;

import io.netty.handler.codec.http.HttpMethod;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One HTTP request.
 *
 * @param uri the path and the query, not decoded
 * @param path the path without the query, beginning with a slash
 * @param query the part after the question mark, by name
 * @param accept the media types that the client accepts
 * @param principal the authenticated user, as {@code User:name}
 */
record PageRequest(
        HttpMethod method,
        String uri,
        String path,
        Map<String, List<String>> query,
        String accept,
        byte[] body,
        String principal,
        InetSocketAddress remote) {

    /** Returns the first value of a parameter in the query. */
    Optional<String> query(String name) {
        return Optional.ofNullable(query.get(name)).map(List::getFirst).filter(value -> !value.isEmpty());
    }

    /** Returns a parameter in the query as a number. */
    long number(String name, long otherwise) throws RefusedException {
        try {
            return query(name).map(Long::parseLong).orElse(otherwise);
        } catch (NumberFormatException e) {
            throw new RefusedException(400, name + "=" + query(name).orElse("") + " is no whole number");
        }
    }
}
