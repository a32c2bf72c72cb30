package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmountTextTest {

    @ParameterizedTest
    @CsvSource({
        "1000000, 1000000",
        "1_000_000, 1000000",
        "1MB, 1048576",
        "1.048576e+06, 1048576",
        "1 MiB, 1048576",
        "1Mb, 1048576",
        "1.5k, 1536",
        "1.125GB, 1207959552",
        "2G, 2147483648",
        "-1, -1",
        "0.5, 0.5"
    })
    void sizesAreReadAsPeopleTypeThem(String text, BigDecimal expected) {
        assertThat(AmountText.bytes(text)).isEqualByComparingTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "much", "1XB", "1,000", "1,5GB", "MB", "50%", "1MB/s", "100.000", "1.000.000", "1 000"})
    void anInvalidOrAmbiguousSizeIsRefused(String text) {
        assertThatThrownBy(() -> AmountText.bytes(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(text);
    }

    @Test
    void eachKindOfAmountHasItsOwnUnits() {
        assertThat(AmountText.bytesPerSecond("5KB/s")).isEqualByComparingTo("5120");
        assertThat(AmountText.bytesPerSecond("5mb")).isEqualByComparingTo("5242880");
        assertThat(AmountText.percent("50%")).isEqualByComparingTo("50");
        assertThat(AmountText.perSecond("0.5/s")).isEqualByComparingTo("0.5");
        assertThatThrownBy(() -> AmountText.bytesPerSecond("100Mb/s")).hasMessageContaining("bits");
        assertThatThrownBy(() -> AmountText.bytesPerSecond("50%")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> AmountText.percent("1MB")).isInstanceOf(IllegalArgumentException.class);
        for (String text : List.of("1k", "NaN", "1d", "0x10", "1e999", "10.000")) {
            assertThatThrownBy(() -> AmountText.perSecond(text)).as(text).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
