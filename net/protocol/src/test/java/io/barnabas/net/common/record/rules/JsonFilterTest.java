package io.barnabas.net.common.record.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFilterTest {

    private static JsonFilter filter(String text) {
        return new JsonFilter(List.of(text), Instant.parse("2026-11-21T12:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            price=12.50           | {"price":12.50}                  | true
            price=12.5            | {"price":1.250e1}                | true
            price=80              | {"price":80.0}                   | true
            price=0               | {"price":-0.0}                   | true
            price=12.5            | {"price":"12.50"}                | true
            id=9007199254740993   | {"id":9007199254740992.0}        | false
            id=0.1                | {"id":0.10000000000000001}       | false
            id=1e999999999        | {"id":1e999999999}               | true
            service.name=shop     | {"service.name":"shop"}          | true
            a.b=2                 | {"a.b":1,"a":{"b":2}}            | true
            shop=A&B              | {"shop":"A\\u0026B"}             | true
            query=a=b             | {"query":"a=b"}                  | true
            city=Rome             | {"score":NaN,"city":"Rome"}      | true
            id==b                 | {"id":"b"}                       | true
            id==b                 | {"id":"=b"}                      | false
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
            "a>b"=c               | {"a>b":"c"}                      | true
            """)
    void aFieldIsComparedByItsType(String where, String json, boolean matches) {
        assertThat(filter(where).test(json)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a!=0                            | "0.00"                 | false
            a=1e3                           | "1000.00"              | true
            a=7                             | "007"                  | false
            a=007                           | "7"                    | false
            a=007                           | 7                      | true
            a>=7                            | "07"                   | true
            a=0                             | "0e1234"               | false
            a="1.10"                        | "1.1"                  | false
            a>"120"                         | "9"                    | false
            a>5                             | "Infinity"             | true
            a<>5                            | null                   | true
            a!=null                         | {}                     | true
            a=120ms                         | "120ms"                | true
            a>1.2.3                         | "1.2.4"                | true
            a>=2026-11-21 10:00             | "2026-11-21T09:00:00Z" | false
            a=2026-11-21 10:00 CET          | "2026-11-21T09:00:00"  | true
            a=Sat, 21 Nov 2026 10:00:00 GMT | 1795255200             | true
            a=1795255200000                 | "2026-11-21T10:00:00Z" | true
            a>=2026-11                      | "2026-11-21T09:00:00Z" | true
            a>=2026                         | "2026-01-01"           | true
            a<2026                          | "2025-12-31T09:00:00Z" | true
            a<2026                          | "2026-01-01"           | false
            a<2026-11-21T10                 | "2026-11-21T09:00:00Z" | true
            a>-10m and a<now                | "2026-11-21T11:51:00Z" | true
            a>-10m                          | "2026-11-21T11:49:00Z" | false
            a=yesterday                     | "2026-11-20"           | true
            a=today                         | "today"                | true
            a>9:00                          | "10:00:00"             | true
            a>yesterday                     | "10:00:00"             | false
            a<now                           | 20000                  | false
            a<now                           | 253402300799000        | false
            a=1 or a=2 and a=3              | 1                      | true
            (a=1 or a=2) and a=3            | 1                      | false
            a=rock and roll and a!=pop      | "rock and roll"        | true
            a=OR or a = OR or a=WA          | "OR"                   | true
            a=Portland, OR                  | "Portland, OR"         | true
            a=:)                            | ":)"                   | true
            a=http://x/?b=1&c=2             | "http://x/?b=1&c=2"    | true
            a=Basic YQ==                    | "Basic YQ=="           | true
            a='it''s'                       | "it's"                 | true
            .a[1].b == 2                    | [0,{"b":2}]            | true
            $.a['b c'][0]=2                 | {"b c":[2]}            | true
            a.b[0]=2                        | {"b[0]":2}             | true
            a.Weight (kg)>1                 | {"Weight (kg)":2}      | true
            """)
    void aFilterMeansWhatItSays(String where, String field, boolean matches) {
        assertThat(filter(where).test("{\"a\":" + field + "}")).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            price                    | has no operator
            active and a=1           | 'active' has no operator
            =5                       | expected a field
            a>1 and <5               | expected a field
            a>                       | value is missing
            a= and b=1               | value is missing
            a=>5                     | the operators are
            a=<5                     | the operators are
            a===5                    | the operators are
            a=~x                     | the operators are
            a≥5                      | the operators are
            a>1,5                    | plain number
            a>120ms                  | plain number
            a>2 hours                | plain number
            a>$5                     | plain number
            a>1e999999999            | out of range
            a>2026-02-30             | does not exist
            a>01/02/2026             | not a valid time
            a>2026-11-21T10:00 01:00 | not a valid time
            a>now-1h                 | expected a time
            1<a<5                    | one operator
            a=x, b>1                 | join comparisons
            a!=x b = 1               | join comparisons
            a=x&b=1                  | join comparisons
            a=x xor b=1              | join comparisons
            a=x and                  | comparison is missing
            a=x && b                 | comparison is missing
            a>1 and b                | comparison is missing
            a="Rome" or "Paris"      | has no operator
            a=x and not b=1          | 'not'
            !(a=1)                   | 'not'
            a in (1,2)               | 'in'
            a=x and b not in (1,2)   | 'in'
            a=x or b IS NOT NULL     | 'is null'
            a between 1 and 2        | 'between'
            a=x and b like 'R%'      | patterns
            a=“Rome”                 | plain quotes
            a="Rome                  | not closed
            a="x" b                  | before 'b'
            (a=1 or b=2              | ')' at the end
            a=1 or b=2)              | not balanced
            select(.a==1)            | functions
            a[*].b=1                 | wildcards
            $..a=1                   | wildcards
            """)
    void otherSyntaxIsRejectedWithItsCause(String where, String cause) {
        assertThatThrownBy(() -> filter(where))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void lengthAndDepthAreBounded() {
        assertThat(filter("(".repeat(32) + "0=1" + ")".repeat(32)).test("[1]")).isTrue();
        assertThatThrownBy(() -> filter("(".repeat(4_000))).hasMessageContaining("nested");
        assertThatThrownBy(() -> filter("a=" + "x".repeat(4_095))).hasMessageContaining("longer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a=2 and b=x      | 1                      | with the field 'b'
            a!=120ms         | 120                    | cannot be compared with '120ms', such as '120'
            a=red            | ["red"]                | cannot be compared
            a=True           | true                   | cannot be compared
            a<noon           | "2026-11-21T10:00:00Z" | cannot be compared
            a>1              | null                   | is null
            a!=Rome or Paris | "Rome"                 | as one text
            a=Ro*            | "Rome"                 | as one text
            a=1,5            | "1.50"                 | as one text
            a=7              | "007"                  | '007' is spelled differently
            a=2026-11-21     | "2026-11-21T10:00:00Z" | exactly 2026-11-21T00:00:00Z
            """)
    void aFilterThatDoesNotFitTheRecordsSaysSo(String where, String field, String note) {
        JsonFilter filter = filter(where);
        assertThat(filter.notes()).isEmpty();

        filter.test("{\"a\":" + field + "}");

        assertThat(filter.notes()).singleElement().asString().contains(note);
    }

    @Test
    void aFilterThatFitsSomeRecordsHasNoNotes() {
        JsonFilter filter = filter("a=rock and roll and b>1 and a!=null or a=jazz");

        assertThat(Stream.of("{}", "{\"a\":\"pop\",\"b\":null}", "{\"a\":\"r\\u006fck and roll\",\"b\":2}")
                        .map(filter::test))
                .containsExactly(false, false, true);
        assertThat(filter.notes()).isEmpty();
    }
}
