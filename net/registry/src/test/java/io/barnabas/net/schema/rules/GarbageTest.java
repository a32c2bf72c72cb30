package io.barnabas.net.schema.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.net.schema.cache.ParserCache;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests and records whose fields have any type: they are refused, and never break the registry. */
class GarbageTest {
    private static final List<String> FIELDS = List.of(
            "schema",
            "schemaType",
            "references",
            "name",
            "subject",
            "version",
            "id",
            "metadata",
            "properties",
            "tags",
            "ruleSet",
            "domainRules",
            "type",
            "compatibility",
            "compatibilityGroup",
            "alias",
            "defaultMetadata",
            "overrideRuleSet",
            "mode",
            "associations",
            "requests",
            "resourceName",
            "resourceNamespace",
            "resourceId",
            "lifecycle",
            "opType",
            "context",
            "maxId");
    private static final List<String> SCALARS = List.of(
            "null",
            "true",
            "0",
            "1",
            "-1",
            "2147483647",
            "1e99",
            "''",
            "'a'",
            "':.c:'",
            "':.c:a'",
            "'IMPORT'",
            "'READWRITE'",
            "'NONE'",
            "'STRONG'",
            "'JSON'",
            "'\\'int\\''",
            "'{}'");
    private static final List<String> TYPES =
            List.of("SCHEMA", "CONFIG", "MODE", "CONTEXT", "ASSOC", "NOOP", "DELETE_SUBJECT", "CLEAR_SUBJECT");

    private final long seed = Seeds.draw();
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    @Tag("search")
    void everyRequestIsAnsweredOrRefused() throws IOException {
        List<String> routes = new RegistryApi(new ParserCache(), () -> "")
                .routes().stream().filter(route -> !route.endsWith("/schema")).toList();
        int written = 0;
        for (int run = 0; run < Seeds.bound(10, 40); run++) {
            TestRegistry registry = new TestRegistry();
            for (int step = 0; step < 400; step++) {
                String line = Pattern.compile("\\{\\w+}")
                                .matcher(pick(routes))
                                .replaceAll(part -> pick(List.of("a", "1", "latest", ":.c:", ":.c:a")))
                        + pick(List.of(
                                "", "?permanent=true", "?force=true&deleted=true", "?format=resolved&verbose=true"));
                String body = object(3, random.nextBoolean() ? "'schema':'\\'int\\''," : "");
                assertThatCode(() -> registry.send(line, body))
                        .as("seed %s: %s %s", seed, line, body)
                        .doesNotThrowAnyException();
                if (random.nextInt(10) == 0) {
                    append(registry);
                }
            }
            written += registry.log.size();
        }
        assertThat(written).isGreaterThan(Seeds.bound(200, 1_000));
    }

    private void append(TestRegistry registry) {
        String key = object(1, "'keytype':'" + pick(TYPES) + "','subject':'a','version':1,");
        String value = object(3, "'id':1,'schema':'\\'int\\'',");
        Throwable skipped = catchThrowable(() -> registry.append(key, value));
        assertThat(skipped == null || skipped instanceof IOException)
                .as("seed %s: %s %s: %s", seed, key, value, skipped)
                .isTrue();
    }

    private String object(int depth, String first) {
        return Stream.generate(() -> "'" + pick(FIELDS) + "':" + value(depth - 1))
                .limit(1 + random.nextInt(6))
                .collect(Collectors.joining(",", "{" + first, "}"));
    }

    private String value(int depth) {
        return switch (depth <= 0 ? 0 : random.nextInt(4)) {
            case 2 -> object(depth, "");
            case 3 -> "[" + value(depth) + "]";
            default -> pick(SCALARS);
        };
    }

    private String pick(List<String> items) {
        return items.get(random.nextInt(items.size()));
    }
}
