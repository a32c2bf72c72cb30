package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostTextTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.7, 10.0.0.7",
        "10.0.0.7/32, 10.0.0.7",
        "10.1.2.3/8, 10.0.0.7",
        "0.0.0.0/0, 10.0.0.7",
        "::1, ::1",
        "0:0:0:0:0:0:0:1, ::1",
        "2001:DB8::/32, 2001:db8::7"
    })
    void anAcceptedHostCoversAClient(String host, String client) {
        assertThat(HostText.addressOrNetworkError(host)).isEmpty();
        assertThat(HostText.covers(host, HostText.spellings(InetAddress.ofLiteral(client))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "localhost/8",
                "10.0.0.*",
                "10.1",
                "010.0.0.7",
                " 10.0.0.7",
                "10.0.0.7:9092",
                "10.0.0.0/33",
                "10.0.0.0/",
                "10/8",
                "[::1]",
                "::/129",
                "::ffff:10.0.0.7",
                "::ffff:10.0.0.0/104"
            })
    void aHostThatCoversNoClientIsRejected(String host) {
        assertThat(HostText.addressOrNetworkError(host)).isPresent();
    }
}
