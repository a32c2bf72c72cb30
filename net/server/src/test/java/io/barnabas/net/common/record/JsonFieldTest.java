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
            """)
    void numbersAreComparedAsNumbersAndAllElseAsText(String where, String json, boolean matches) {
        assertThat(JsonField.of(where).test(json)).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"price>=5", "price<=5", "city!=Rome", "price>5", "=5"})
    void anotherComparisonIsRefusedInsteadOfFindingNothing(String where) {
        assertThatThrownBy(() -> JsonField.of(where)).hasMessageContaining("city=Rome");
    }
}
