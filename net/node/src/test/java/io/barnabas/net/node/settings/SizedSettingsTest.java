package io.barnabas.net.node.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MachineSize;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

class SizedSettingsTest {

    private static final MachineSize LARGE = new MachineSize(32, 8L << 30);

    @Test
    void aSmallMachineKeepsTheDefaults() {
        MachineSize small = new MachineSize(6, 455 << 20);

        assertThat(SizedSettings.of(Map.of(), small)).isEqualTo(new SizedSettings(small, 3, 3, 128 << 20, 1 << 30));
    }

    @Test
    void aLargeMachineRaisesThemWithItsLanes() {
        assertThat(SizedSettings.of(Map.of(), LARGE)).isEqualTo(new SizedSettings(LARGE, 16, 16, 1 << 30, 1 << 30));
        assertThat(SizedSettings.of(Map.of("num.lanes", "4"), LARGE))
                .isEqualTo(new SizedSettings(LARGE, 4, 4, 512 << 20, 1 << 30));
    }

    @Test
    void anExplicitSettingWins() {
        Map<String, String> set = Map.of("num.network.threads", "3", "log.journal.bytes", "0");

        assertThat(SizedSettings.of(set, LARGE)).isEqualTo(new SizedSettings(LARGE, 16, 3, 0, 0));
    }

    @Test
    void roundsExceedWhatThePreviousReleaseReadsOnlyWithTheFeature() {
        AtomicBoolean hasFeature = new AtomicBoolean();
        IntSupplier roundBytes = SizedSettings.of(Map.of(), LARGE)
                .journal(1, hasFeature::get)
                .limits()
                .roundBytes();
        assertThat(roundBytes.getAsInt()).isEqualTo(1 << 20);

        hasFeature.set(true);
        assertThat(roundBytes.getAsInt()).isEqualTo(16 << 20);
    }
}
