package io.barnabas.net.common.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The path of a field in the JSON of a record, such as {@code customer.city} or {@code items.0.price}. A dot or a slash may
 * separate two names or be part of one, so {@code resource.service.name} also finds {@code {"resource":{"service.name":1}}}.
 *
 * <p>The JSON is scanned, and no tree is built: what the other fields of a record contain does not matter.
 */
public record FieldPath(String path) {

    /** Python writes NaN and Infinity without quotes. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    /**
     * The value of a field.
     *
     * @param token the value's first token
     * @param text the content of a string, or any other value exactly as it is written
     */
    public record Value(JsonToken token, String text) {}

    /** @param ends the position in the path at which each name ends */
    private record Match(Value value, int[] ends) {}

    /** Returns all values that the path can mean, those with longer names first; none when the text is not JSON. */
    public List<Value> all(String json) {
        try {
            return matches(json, false).stream().map(Match::value).toList();
        } catch (JsonProcessingException e) {
            return List.of();
        }
    }

    /**
     * Returns the value that the path means; a field with a dot in its name has priority over a nested one.
     *
     * @throws InvalidJsonException when the text is not one JSON value
     * @throws IllegalArgumentException when an object has the field twice, with different values
     */
    public Optional<Value> only(String json) throws InvalidJsonException {
        List<Match> matches;
        try {
            matches = matches(json, true);
        } catch (JsonProcessingException e) {
            // This throws with the place and the cause in the words that all other JSON input has.
            JsonText.readLenient(json);
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
        for (Match other : matches) {
            if (Arrays.equals(other.ends(), matches.getFirst().ends())
                    && !other.value().equals(matches.getFirst().value())) {
                throw new IllegalArgumentException("field '" + path + "' has two different values");
            }
        }
        return matches.stream().map(Match::value).findFirst();
    }

    private List<Match> matches(String text, boolean refusesMore) throws JsonProcessingException {
        String json = JsonText.withoutMark(text);
        List<Match> matches = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() != null) {
                scan(parser, json, new int[0], matches);
            }
            if (refusesMore && parser.nextToken() != null) {
                throw new JsonParseException(parser, "there is more than one value");
            }
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        matches.sort(Comparator.comparing(Match::ends, Arrays::compare).reversed());
        return matches;
    }

    /** Scans the value at the parser's position, which the names up to {@code ends} lead to. */
    private void scan(JsonParser parser, String json, int[] ends, List<Match> matches) throws IOException {
        if (!parser.currentToken().isStructStart()) {
            return;
        }
        boolean isObject = parser.currentToken() == JsonToken.START_OBJECT;
        int from = ends.length == 0 ? 0 : ends[ends.length - 1] + 1;
        for (int index = 0; !parser.nextToken().isStructEnd(); index++) {
            String name = isObject ? parser.currentName() : Integer.toString(index);
            if (isObject) {
                parser.nextToken();
            }
            int end = from + name.length();
            if (!path.startsWith(name, from) || (end < path.length() && "./".indexOf(path.charAt(end)) < 0)) {
                parser.skipChildren();
                continue;
            }
            int[] further = Arrays.copyOf(ends, ends.length + 1);
            further[ends.length] = end;
            if (end == path.length()) {
                matches.add(new Match(value(parser, json), further));
            } else {
                scan(parser, json, further, matches);
            }
        }
    }

    private static Value value(JsonParser parser, String json) throws IOException {
        JsonToken token = parser.currentToken();
        if (token.isScalarValue()) {
            return new Value(token, parser.getText());
        }
        int start = (int) parser.currentTokenLocation().getCharOffset();
        parser.skipChildren();
        return new Value(
                token, json.substring(start, (int) parser.currentTokenLocation().getCharOffset() + 1));
    }
}
