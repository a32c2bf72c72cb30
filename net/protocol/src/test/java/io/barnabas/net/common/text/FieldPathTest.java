package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.common.record.rules.JsonFilter;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.seeds.Seeds;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldPathTest {

    private static String only(String path, String json) throws InvalidJsonException {
        return new FieldPath(path).only(json).orElseThrow().text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id                     | {"id":12345678.0}                              | 12345678.0
            id                     | {"x":NaN,"x":2,"id":-0}                        | -0
            id                     | {"id":7,"id":7}                                | 7
            a.b                    | {"a":{"b":1},"a.b":2}                          | 2
            resource.service.name  | {"resource":{"service.name":"shop"}}           | shop
            labels.app.k8s.io/name | {"labels":{"app.k8s.io/name":"shop"}}          | shop
            a/b                    | {"a":{"b":true}}                               | true
            a~1b                   | {"a/b":1,"a~1b":2}                             | 2
            items.1.id             | {"items":[{"id":1},{"id":2}]}                  | 2
            a                      | {"ab":{"a":1},"a":{"n": [1.50, {}]},"z":0}     | {"n": [1.50, {}]}
            """)
    void aFieldIsReturnedAsItIsWritten(String path, String json, String expected) throws InvalidJsonException {
        assertThat(only(path, json)).isEqualTo(expected);
    }

    @Test
    void aFieldWithTwoValuesAndInvalidJsonAreRefused() {
        assertThatThrownBy(() -> only("id", "{\"id\":1,\"id\":2}")).hasMessageContaining("two different values");
        for (String json : List.of("{\"id\":1", "{\"id\":1} 2", "{\"id\":[1", "{id:1}")) {
            assertThatThrownBy(() -> only("id", json)).as(json).isInstanceOf(InvalidJsonException.class);
        }
        assertThat(new FieldPath("id").all("{\"id\":1")).isEmpty();
    }

    @Test
    void aNumberIsFoundHoweverTheNamesOfItsPathAreNested() throws InvalidJsonException {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        for (int i = 0; i < 2_000; i++) {
            BigDecimal number = BigDecimal.valueOf(random.nextLong(), random.nextInt(-5, 25));
            String written = random.nextBoolean() ? number.toString() : number.toPlainString();
            String path = "n" + random.nextInt(3);
            String json = path + "\":" + written + "}";
            for (int depth = random.nextInt(5); depth > 0; depth--) {
                String name = "n" + random.nextInt(3);
                path = name + "." + path;
                json = random.nextBoolean() ? name + "." + json : name + "\":{\"other\":[{}],\"" + json + "}";
            }
            json = "{\"" + json;

            assertThat(only(path, json)).as(json).isEqualTo(written);
            assertThat(new JsonFilter(List.of(path + "=" + number.setScale(30).toPlainString()), Instant.EPOCH)
                            .test(json))
                    .as(json)
                    .isTrue();
            assertThat(new JsonFilter(List.of(path + "=" + number.add(number.ulp())), Instant.EPOCH).test(json))
                    .as(json)
                    .isFalse();
        }
    }
}
