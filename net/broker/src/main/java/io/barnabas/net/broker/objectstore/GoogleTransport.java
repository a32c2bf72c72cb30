package io.barnabas.net.broker.objectstore;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import io.barnabas.log.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * The transport of Google's client over Apache HttpClient 5. Google's own transports cannot abort an upload whose server
 * has stopped reading, so each such upload would hold a thread for as long as its connection lasts.
 */
final class GoogleTransport extends HttpTransport {
    private static final CloseableHttpClient CLIENT = HttpClients.custom()
            .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                    .setMaxConnTotal(2 * ObjectStore.MAX_REQUESTS)
                    .setMaxConnPerRoute(ObjectStore.MAX_REQUESTS)
                    .setDefaultConnectionConfig(ConnectionConfig.custom()
                            .setConnectTimeout(Timeout.of(HttpStore.CONNECT_TIMEOUT))
                            .setSocketTimeout(Timeout.of(HttpStore.READ_TIMEOUT))
                            .build())
                    .build())
            .disableAutomaticRetries()
            .disableContentCompression()
            .disableCookieManagement()
            .disableRedirectHandling()
            .build();

    /** The time until the headers of the response have arrived. */
    private final Duration timeout;

    GoogleTransport(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    protected LowLevelHttpRequest buildRequest(String method, String url) {
        HttpUriRequestBase request = new HttpUriRequestBase(method, URI.create(url));
        return new LowLevelHttpRequest() {
            @Override
            public void addHeader(String name, String value) {
                request.addHeader(name, value);
            }

            @Override
            public LowLevelHttpResponse execute() throws IOException {
                if (getStreamingContent() != null) {
                    request.setEntity(new EntityTemplate(
                            getContentLength(),
                            ContentType.parseLenient(getContentType()),
                            getContentEncoding(),
                            getStreamingContent()::writeTo));
                }
                return new Response(request, send(request));
            }
        };
    }

    private ClassicHttpResponse send(HttpUriRequestBase request) throws IOException {
        CompletableFuture<Boolean> isLate =
                new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
        CompletableFuture<Boolean> isAborted = isLate.thenApply(late -> late && request.cancel());
        try {
            return CLIENT.executeOpen(null, request, null);
        } catch (IOException e) {
            isLate.complete(false);
            throw isAborted.join() ? new SocketTimeoutException() : e;
        } finally {
            isLate.complete(false);
        }
    }

    private static final class Response extends LowLevelHttpResponse {
        private final HttpUriRequestBase request;
        private final ClassicHttpResponse response;
        private final Header[] headers;

        Response(HttpUriRequestBase request, ClassicHttpResponse response) {
            this.request = request;
            this.response = response;
            this.headers = response.getHeaders();
        }

        @Override
        public @Nullable InputStream getContent() throws IOException {
            return response.getEntity() == null ? null : response.getEntity().getContent();
        }

        @Override
        public @Nullable String getContentEncoding() {
            return response.getEntity() == null ? null : response.getEntity().getContentEncoding();
        }

        @Override
        public long getContentLength() {
            return response.getEntity() == null ? -1 : response.getEntity().getContentLength();
        }

        @Override
        public @Nullable String getContentType() {
            return response.getEntity() == null ? null : response.getEntity().getContentType();
        }

        @Override
        public String getStatusLine() {
            return response.getVersion() + " " + response.getCode();
        }

        @Override
        public int getStatusCode() {
            return response.getCode();
        }

        @Override
        public String getReasonPhrase() {
            return response.getReasonPhrase();
        }

        @Override
        public int getHeaderCount() {
            return headers.length;
        }

        @Override
        public String getHeaderName(int index) {
            return headers[index].getName();
        }

        @Override
        public String getHeaderValue(int index) {
            return headers[index].getValue();
        }

        /** Closes the connection, unless the body has been read and the connection is back in the pool. */
        @Override
        public void disconnect() {
            request.cancel();
        }
    }
}
