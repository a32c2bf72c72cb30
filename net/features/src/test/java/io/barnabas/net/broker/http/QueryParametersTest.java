package io.barnabas.net.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.feature.console.ConsoleFeature;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryParametersTest {

    private static final QueryParameters PARAMETERS = new QueryParameters(ConsoleFeature.openApi());

    private static PageRequest request(String method, String uri) {
        QueryStringDecoder parts = new QueryStringDecoder(uri);
        return new PageRequest(
                HttpMethod.valueOf(method),
                uri,
                parts.path(),
                parts.parameters(),
                EmptyHttpHeaders.INSTANCE,
                new byte[0],
                Identity.ANONYMOUS,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST | /api/v1/dead-letters?group=g&contians=x | did you mean contains?
            POST | /api/v1/dead-letters?group=g&limit=1    | expected contains, group
            POST | /api/v1/records?partition=1             | is not a parameter
            GET  | /api/v1/records?where=a=1&&b=2          | %26
            GET  | /api/v1/records?contains=a;b            | %3B
            GET  | /api/v1/find?key=k&where=a=1            | is not a parameter
            GET  | /api/v1/topics?node=2&topic=a&topic=b   | twice
            """)
    void aParameterThatWouldBeIgnoredIsRefused(String method, String uri, String reason) {
        assertThatThrownBy(() -> PARAMETERS.check(request(method, uri)))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/records?where=a=1&where=b=2&_=17&",
                "/api/v1/find?header=a=1&header=b=2",
                "/api/v1/history?group=g&node=2",
                "/api/v1/clients?",
                "/api/v1/health?t=17",
                "/health/ready?probe=1",
                "/metrics?name[]=up",
                "/schema-registry/subjects?any=1"
            })
    void documentedParametersAndOtherPagesPass(String uri) {
        assertThatCode(() -> PARAMETERS.check(request("GET", uri))).doesNotThrowAnyException();
    }

    @Test
    void aFlagIsYesOrNo() throws RefusedException {
        assertThat(request("GET", "/?whole=True").flag("whole")).isTrue();
        assertThat(request("GET", "/?whole=off").flag("whole")).isFalse();
        assertThatThrownBy(() -> request("GET", "/?whole=None").flag("whole")).hasMessageContaining("expected 1 or 0");
    }
}
