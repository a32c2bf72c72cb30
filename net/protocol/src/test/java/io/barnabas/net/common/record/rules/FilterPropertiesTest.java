package io.barnabas.net.common.record.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FilterPropertiesTest {

    private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
    private static final List<String> SIGNS = List.of("=", "!=", "<", "<=", ">", ">=");

    private final SplittableRandom random = new SplittableRandom(Seeds.draw());

    @Test
    void aPrintedConditionIsParsedAsItself() {
        for (int i = 0; i < 500; i++) {
            Condition condition = condition(3);
            String text = print(condition);
            assertThat(FilterParser.parse(text, NOW)).as(text).isEqualTo(condition);
        }
    }

    @Test
    void anyTextIsParsedOrRejectedWithAReason() {
        for (int i = 0; i < 3_000; i++) {
            String text = noise() + pick("=", ">") + noise();
            try {
                assertThat(new JsonFilter(List.of(text), NOW).test("{}"))
                        .as(text)
                        .isFalse();
            } catch (IllegalArgumentException e) {
                assertThat(e).as(text).hasMessageContaining("is not a valid filter: ");
            }
        }
    }

    @Test
    void allOperatorsAgreeWithTheOrderOfNumbersInAnySpelling() {
        for (int i = 0; i < 300; i++) {
            BigDecimal value = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(-3, 12));
            int order = random.nextInt(-1, 2);
            String field = spell(value.add(value.ulp().multiply(BigDecimal.valueOf(order))));
            assertOrder(pick(field, quote(field)), spell(value), order);
        }
    }

    @Test
    void allOperatorsAgreeWithTheOrderOfTimesInAnySpelling() {
        for (int i = 0; i < 300; i++) {
            Instant value = NOW.plusSeconds(random.nextInt(-500_000_000, 100_000_000));
            int order = random.nextInt(-1, 2);
            Instant field = value.plusNanos(order * (1L << random.nextInt(50)));
            String nanos = Long.toString(field.getEpochSecond() * 1_000_000_000 + field.getNano());
            assertOrder(
                    pick(quote(spell(field)), nanos),
                    pick(spell(value), quote(spell(value)), "@" + value.toEpochMilli()),
                    order);
        }
    }

    @Test
    void wordsNeedNoQuotesAndAreOrderedAsText() {
        for (int i = 0; i < 300; i++) {
            String value = word() + pick("", " " + word());
            String field = pick(value, word());
            assertOrder(quote(field), pick(value, quote(value)), field.compareTo(value));

            String phrase = value + pick(" and ", " or ", " & ", ", ", " AND ", " or not ") + word();
            assertThat(FilterParser.parse("a=" + phrase, NOW))
                    .isEqualTo(new Condition.Comparison("a", "a", Operator.EQUAL, Literal.of(phrase, false, NOW)));
        }
    }

    private void assertOrder(String field, String value, int order) {
        String blank = pick("", " ");
        assertThat(SIGNS.stream()
                        .map(sign -> new JsonFilter(List.of("a" + blank + sign + blank + value), NOW)
                                .test("{\"a\":" + field + "}")))
                .as(field + " and " + value)
                .containsExactly(order == 0, order != 0, order < 0, order <= 0, order > 0, order >= 0);
    }

    private String spell(BigDecimal number) {
        return pick(
                number.toString(), number.toPlainString(), number.setScale(14).toPlainString());
    }

    private String spell(Instant time) {
        return pick(
                time.toString(),
                time.toString().replace('T', ' ').replace("Z", ""),
                time.atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 49)))
                        .toString());
    }

    private Condition condition(int depth) {
        if (depth > 0 && random.nextBoolean()) {
            List<Condition> parts = Stream.generate(() -> condition(depth - 1))
                    .limit(random.nextInt(2, 4))
                    .toList();
            return random.nextBoolean() ? new Condition.And(parts) : new Condition.Or(parts);
        }
        Operator operator = Operator.of(SIGNS.get(random.nextInt(SIGNS.size())));
        Literal value = random.nextBoolean()
                ? Literal.of(noise(), true, NOW)
                : Literal.of(pick(word(), "-1.5", spell(NOW)), false, NOW);
        boolean isQuoted = random.nextBoolean();
        String name = isQuoted ? noise() : word();
        return new Condition.Comparison(isQuoted ? quote(name) : name, name, operator, value);
    }

    private String print(Condition condition) {
        return switch (condition) {
            case Condition.And(List<Condition> parts) ->
                parts.stream()
                        .map(part -> part instanceof Condition.Comparison ? print(part) : "(" + print(part) + ")")
                        .collect(Collectors.joining(pick(" and ", " AND ", "&&")));
            case Condition.Or(List<Condition> parts) ->
                parts.stream()
                        .map(part -> part instanceof Condition.Or ? "( " + print(part) + " )" : print(part))
                        .collect(Collectors.joining(pick(" or ", "\nOR\u00a0", " || ")));
            case Condition.Comparison(String typed, String _, Operator operator, Literal value) ->
                String.join(
                        pick("", " "),
                        typed,
                        SIGNS.stream()
                                .filter(sign -> Operator.of(sign) == operator)
                                .findFirst()
                                .orElseThrow(),
                        value.isQuoted() ? quote(value.text()) : value.text());
        };
    }

    private String word() {
        return pick("Rome", "order", "android", "O'Brien", "Zürich", "a.b", "x-1", "notes", "Help (live)");
    }

    private String noise() {
        return Stream.generate(() -> pick(
                        "a", "1", " ", " and ", " or ", "&&", "(", ")", "\"", "'", "=", "<", "!", ".", "[", "]", "$",
                        "\\", "-", "m"))
                .limit(random.nextInt(7))
                .collect(Collectors.joining());
    }

    private static String quote(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
