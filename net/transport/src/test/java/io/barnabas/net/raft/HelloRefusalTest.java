package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HelloRefusalTest {

    private static Hello hello(Map<Byte, String> fields) {
        return new Hello(Hello.VERSION, "c", "1", "2", ServerKind.METADATA, ChannelKind.CONTROL, Hello.NO_LANE, fields);
    }

    @Test
    void onlyTheCodeDecidesWhetherANodeIsThere() {
        for (HelloRefusal.Code code : HelloRefusal.Code.values()) {
            HelloRefusal sent = new HelloRefusal(code, UnansweredException.PREFIX + "why");
            HelloRefusal read = HelloRefusal.read(sent.textFor(hello(Map.of(Hello.LEVEL, "11"))));

            assertThat(read).isEqualTo(sent);
            assertThat(read.failure() instanceof UnansweredException).isEqualTo(code == HelloRefusal.Code.UNAVAILABLE);
        }
    }

    @Test
    void release040GetsNoCodeAndIsNeverTakenForLost() {
        assertThat(HelloRefusal.mismatch("why").textFor(hello(Map.of()))).isEqualTo("why");
        assertThat(HelloRefusal.read("why")).isEqualTo(new HelloRefusal(HelloRefusal.Code.UNAVAILABLE, "why"));
        assertThat(HelloRefusal.read((char) 31 + "why")).isEqualTo(HelloRefusal.read("why"));
    }
}
