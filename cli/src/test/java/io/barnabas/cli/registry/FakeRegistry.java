package io.barnabas.cli.registry;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server on a free port that gives the answers that a test has put into it, and 404 for other requests. */
public final class FakeRegistry implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private volatile String realm = "";
    private volatile boolean isAway;

    public FakeRegistry() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String login = exchange.getRequestHeaders().getFirst("Authorization");
                logins.add(String.valueOf(login));
                String answer = answers.get(exchange.getRequestURI().getPath()
                        + (exchange.getRequestURI().getQuery() == null
                                ? ""
                                : "?" + exchange.getRequestURI().getQuery()));
                exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"" + realm + "\"");
                int status = isAway ? 503 : login == null && !realm.isEmpty() ? 401 : answer == null ? 404 : 200;
                byte[] body = (status == 200 ? answer : "{\"error_code\":" + status + ",\"message\":\"no\"}")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public FakeRegistry answer(String pathAndQuery, String body) {
        answers.put(pathAndQuery, body);
        return this;
    }

    /** The {@code Authorization} of each request so far. */
    public List<String> logins() {
        return logins;
    }

    void askForLogin(String name) {
        realm = name;
    }

    public void goAway() {
        isAway = true;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
