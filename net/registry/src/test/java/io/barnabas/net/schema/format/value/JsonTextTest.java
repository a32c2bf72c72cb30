package io.barnabas.net.schema.format.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTextTest {
    private static final long SEED = Seeds.draw();

    @Test
    void generatedTextsComeBackThroughUtf8() throws Exception {
        SplittableRandom random = new SplittableRandom(SEED);
        for (int i = 0; i < 2000; i++) {
            String text = value(random, 3);
            byte[] stored = JsonText.write(JsonText.read(text)).getBytes(StandardCharsets.UTF_8);

            assertThat(new String(stored, StandardCharsets.UTF_8))
                    .as("seed %s", SEED)
                    .isEqualTo(text);
            assertThat(JsonText.compact("\uFEFF " + text.replace(",", " ,\r\n")))
                    .as("seed %s", SEED)
                    .isEqualTo(text);
        }
    }

    private static String value(SplittableRandom random, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 5)) {
            case 0 ->
                pick(random, "", "-")
                        + pick(random, "0", "7", "12345678", "123456789012345678901234567890")
                        + pick(random, "", ".0", ".50", ".00000001")
                        + pick(random, "", "", "e3", "E+06", "e-400", "e400");
            case 1 -> '"' + pick(random, "", "é", "😀", "\\n", "\\ude00") + pick(random, "", "a", "\\ud83d") + '"';
            case 2 -> pick(random, "true", "false", "null");
            case 3 ->
                IntStream.range(0, random.nextInt(4))
                        .mapToObj(_ -> value(random, depth - 1))
                        .collect(Collectors.joining(",", "[", "]"));
            default ->
                IntStream.range(0, random.nextInt(4))
                        .mapToObj(i -> "\"f" + i + "\":" + value(random, depth - 1))
                        .collect(Collectors.joining(",", "{", "}"));
        };
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"a": NaN}              | column 7: NaN is not a JSON number
            [-Infinity]             | "-Infinity" in quotes
            {"a":{"b":1,"b":2}}     | column 13: the field "b" is given twice
            {"a":1} {"a":2}         | column 9: more text follows
            {"a":None}              | None
            {"\\ud83d":1}           | surrogate
            {'a':1}                 | column 2
            {"a":"b                 | ends before the value is complete
            [1e99999999999]         | out of range
            ` `                     | empty
            """)
    void refusalsNameThePlaceAndTheCause(String text, String message) {
        assertThatThrownBy(() -> JsonText.read(text))
                .isInstanceOf(InvalidJsonException.class)
                .hasMessageContaining(message);
    }

    @Test
    void deepTextsAreRefused() {
        assertThatThrownBy(() -> JsonText.read("[".repeat(100_000))).isInstanceOf(InvalidJsonException.class);
    }

    @Test
    void storedRecordsAreReadAsTheyAre() throws Exception {
        String stored = "{\"a\":1,\"a\":2,\"b\":NaN}";

        assertThat(JsonText.readLenient(stored).path("a").intValue()).isEqualTo(2);
        assertThat(JsonText.readLenient(stored).path("b").doubleValue()).isNaN();
        assertThat(JsonText.compact(stored)).isEqualTo(stored);
    }

    @Test
    void floatingPointTakesTheNearestValueButNotAnotherMagnitudeOrInteger() {
        assertThat(Numbers.toDouble("0.1")).isEqualTo(0.1);
        assertThat(Numbers.toFloat("0.123456789")).isEqualTo(0.12345679f);
        assertThat(Numbers.toDouble("12345678901234567000")).isEqualTo(1.2345678901234567e19);
        assertThat(Double.toString(Numbers.toDouble("-0.0"))).isEqualTo("-0.0");
        for (String text : List.of("1e400", "-1e400", "1e-400", "9007199254740993", "0x10", "1d", "١")) {
            assertThatThrownBy(() -> Numbers.toDouble(text), text).isInstanceOf(ArithmeticException.class);
        }
        for (String text : List.of("1e39", "1e-46", "16777217")) {
            assertThatThrownBy(() -> Numbers.toFloat(text), text).isInstanceOf(ArithmeticException.class);
        }
    }
}
