package io.barnabas.net.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MachineSize;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SizedSettingsTest {

    private static final Map<String, String> LEAST =
            Map.of("node.id", "1", "log.dirs", "data", "quorum.voters", "1@127.0.0.1:19092");
    private static final MachineSize LARGE = new MachineSize(32, 8L << 30);

    private static Map<String, String> sized(MachineSize machine, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(LEAST);
        settings.putAll(more);
        return SizedSettings.of(NodeConfig.of(Path.of("/node"), settings), machine)
                .broker()
                .explicit();
    }

    @Test
    void aSmallMachineKeepsTheDefaults() throws Exception {
        assertThat(sized(new MachineSize(6, 455 << 20), Map.of())).isEqualTo(LEAST);
    }

    @Test
    void aLargeMachineRaisesThemWithItsLanes() throws Exception {
        assertThat(sized(LARGE, Map.of()))
                .containsEntry("num.network.threads", "16")
                .containsEntry("log.journal.bytes", "1073741824");
        assertThat(sized(LARGE, Map.of("num.lanes", "4")))
                .containsEntry("num.network.threads", "4")
                .containsEntry("log.journal.bytes", "536870912");
    }

    @Test
    void anExplicitSettingWins() throws Exception {
        Map<String, String> set = Map.of("num.network.threads", "3", "log.journal.bytes", "0");

        assertThat(sized(LARGE, set)).containsAllEntriesOf(set);
    }
}
