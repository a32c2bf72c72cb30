package io.barnabas.net.broker.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.UserText;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.format.value.WholeNumber;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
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
 * @param headers empty if another node has forwarded the request
 */
public record PageRequest(
        HttpMethod method,
        String uri,
        String path,
        Map<String, List<String>> query,
        HttpHeaders headers,
        byte[] body,
        Grants grants,
        InetSocketAddress remote) {

    /** Creates a request whose login another node holds. */
    public PageRequest(
            HttpMethod method,
            String uri,
            String path,
            Map<String, List<String>> query,
            HttpHeaders headers,
            byte[] body,
            Identity user,
            InetSocketAddress remote) {
        this(method, uri, path, query, headers, body, new Grants(Login.known(user)), remote);
    }

    public Identity user() {
        return grants.login().identity();
    }

    /** Returns the authenticated user, as {@code User:name}. */
    public String principal() {
        return grants.login().principal();
    }

    /** Returns the permissions of the user. The request ends when it loses one that it has used. */
    public Access access(AccessControl control) {
        return grants.tracking(control.of(user(), remote));
    }

    /** Returns the media types that the client accepts. */
    public String accept() {
        return headers.get(HttpHeaderNames.ACCEPT, "");
    }

    /** Returns a parameter in the query; refuses one that is given twice with different values. */
    public Optional<String> query(String name) throws RefusedException {
        List<String> values = query.getOrDefault(name, List.of());
        if (values.stream().distinct().count() > 1) {
            throw new RefusedException(400, name + " is given twice with different values; give it once");
        }
        return values.stream().findFirst().filter(value -> !value.isEmpty());
    }

    /** Returns whether a parameter in the query says "yes"; refuses a value that is neither that nor "no". */
    public boolean flag(String name) throws RefusedException {
        String value = query(name).orElse("0");
        boolean isSet = value.matches("(?i)1|true|yes|on");
        if (!isSet && !value.matches("(?i)0|false|no|off")) {
            throw new RefusedException(400, name + "=" + value + " is not valid; expected 1 or 0");
        }
        return isSet;
    }

    /** Returns a parameter in the query as a number. */
    public long number(String name, long otherwise) throws RefusedException {
        return number(name, otherwise, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Returns a parameter in the query as a number from {@code min} to {@code max}. */
    public long number(String name, long otherwise, long min, long max) throws RefusedException {
        try {
            return query(name)
                    .map(text -> WholeNumber.parse(name, text, min, max))
                    .orElse(otherwise);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(400, Causes.message(e));
        }
    }

    /** Returns the body as a JSON object, with its numbers as they are written. */
    public ObjectNode json() throws RefusedException {
        try {
            if (JsonText.read(UserText.decode(body)) instanceof ObjectNode object) {
                return object;
            }
        } catch (IOException | InvalidJsonException e) {
            throw new RefusedException(400, "the body is not valid JSON: " + e.getMessage());
        }
        throw new RefusedException(400, "the body is not a JSON object");
    }
}
