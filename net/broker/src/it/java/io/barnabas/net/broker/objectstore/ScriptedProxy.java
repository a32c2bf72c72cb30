package io.barnabas.net.broker.objectstore;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** An HTTP server on the loopback address whose script answers each request, or passes it on to another server. */
final class ScriptedProxy implements AutoCloseable {
    private static final Set<String> OF_THE_CONNECTION =
            Set.of("host", "connection", "keep-alive", "content-length", "transfer-encoding", "expect", "upgrade");
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param headers with names in lower case */
    record Request(String method, String target, Map<String, String> headers, byte[] body) {
        Request withParameter(String parameter) {
            return new Request(method, target + (target.contains("?") ? "&" : "?") + parameter, headers, body);
        }

        Request without(String header) {
            Map<String, String> rest = new TreeMap<>(headers);
            rest.remove(header.toLowerCase(Locale.ROOT));
            return new Request(method, target, rest, body);
        }
    }

    /** @param sent how many bytes of the body are sent before the connection is closed; -1 for not even the headers */
    record Response(int status, Map<String, String> headers, byte[] body, int sent) {
        static Response of(int status, Map<String, String> headers, String body) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            return new Response(status, headers, bytes, bytes.length);
        }

        static Response json(int status, String body) {
            return of(status, Map.of("content-type", "application/json"), body);
        }

        Response cutOff() {
            return new Response(status, headers, body, body.length / 2);
        }

        Response lost() {
            return new Response(status, headers, body, -1);
        }
    }

    interface Script {
        Response answer(Request request) throws IOException;
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();
    volatile Script script;
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), ObjectStore.MAX_REQUESTS);

    /** Creates a server that answers one request at a time. */
    ScriptedProxy() throws IOException {
        this(Runnable::run);
    }

    ScriptedProxy(Executor threads) throws IOException {
        server.setExecutor(threads);
        server.createContext("/", this::serve);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    static Response forward(Request request, String server) throws IOException {
        HttpRequest.Builder copy = HttpRequest.newBuilder(URI.create(server + request.target()))
                .method(request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body()));
        request.headers().forEach(copy::header);
        try {
            HttpResponse<byte[]> response = CLIENT.send(copy.build(), HttpResponse.BodyHandlers.ofByteArray());
            return new Response(
                    response.statusCode(), endToEnd(response.headers().map()), response.body(), response.body().length);
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    private void serve(HttpExchange exchange) throws IOException {
        Request request = new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                endToEnd(exchange.getRequestHeaders()),
                exchange.getRequestBody().readAllBytes());
        requests.add(request);
        Response response = script.answer(request);
        if (response.sent() >= 0) {
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(response.status(), response.body().length == 0 ? -1 : response.body().length);
        }
        if (response.sent() > 0) {
            exchange.getResponseBody().write(response.body(), 0, response.sent());
            exchange.getResponseBody().flush();
        }
        if (response.sent() < response.body().length) {
            throw new IOException("the server closes the connection after an exception");
        }
        exchange.close();
    }

    private static Map<String, String> endToEnd(Map<String, List<String>> all) {
        Map<String, String> headers = new TreeMap<>();
        all.forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), String.join(",", values)));
        headers.keySet().removeAll(OF_THE_CONNECTION);
        return headers;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
