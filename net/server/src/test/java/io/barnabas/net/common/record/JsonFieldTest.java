package io.barnabas.net.common.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonFieldTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            price=12.50           | {"price":12.50}                  | true
            price=12.5            | {"price":1.250e1}                | true
            price=80              | {"price":80.0}                   | true
            price=0               | {"price":-0.0}                   | true
            price=12.5            | {"price":"12.50"}                | false
            id=9007199254740993   | {"id":9007199254740992.0}        | false
            id=0.1                | {"id":0.10000000000000001}       | false
            id=1e999999999        | {"id":1e999999999}               | true
            service.name=shop     | {"service.name":"shop"}          | true
            a.b=2                 | {"a.b":1,"a":{"b":2}}            | true
            shop=A&B              | {"shop":"A\\u0026B"}             | true
            query=a=b             | {"query":"a=b"}                  | true
            city=Rome             | {"score":NaN,"city":"Rome"}      | true
            id==b                 | {"id":"b"}                       | true
            id==b                 | {"id":"=b"}                      | true
            id = b                | {"id":"b"}                       | true
            id == 5               | {"id":5.0}                       | true
            id="b c"              | {"id":"b c"}                     | true
            id="b"                | {"id":"c"}                       | false
            note=null             | {"note":null}                    | true
            note=                 | {"note":""}                      | true
            note=                 | {"other":""}                     | false
            note={}               | {"note":{}}                      | false
            delay>120             | {"delay":121}                    | true
            delay>120             | {"delay":120.0}                  | false
            delay >= 120          | {"delay":120.0}                  | true
            delay>120             | {"delay":"9"}                    | false
            delay>120             | {"delay":"130"}                  | true
            delay<120             | {"delay":null}                   | false
            delay<=-1.5           | {"delay":-2}                     | true
            id>9007199254740992   | {"id":9007199254740993}          | true
            day<2026-02-01        | {"day":"2026-01-31T23:00"}       | true
            city!=Rome            | {"city":"Oslo"}                  | true
            city != "Rome"        | {"city":"Rome"}                  | false
            city!=Rome            | {"town":"Oslo"}                  | false
            tag=<b>               | {"tag":"<b>"}                    | true
            a>b=c                 | {"a>b":"c"}                      | true
            """)
    void numbersAreComparedAsNumbersAndAllElseAsText(String where, String json, boolean matches) {
        assertThat(JsonField.of(where).test(json)).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"price", "=5", ">5", "price>", "price<>5", "price=>5", "price>1,5", "price>120ms"})
    void aMalformedFilterIsRefusedInsteadOfFindingNothing(String where) {
        assertThatThrownBy(() -> JsonField.of(where)).hasMessageContaining("is not a valid");
    }
}
