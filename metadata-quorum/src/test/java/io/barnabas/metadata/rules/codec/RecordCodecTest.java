package io.barnabas.metadata.rules.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordCodecTest {

    private enum Colour {
        @Tag(1)
        RED,
        @Tag(2)
        BLUE
    }

    private enum LaterColour {
        @Tag(1)
        RED,
        @Tag(3)
        GREEN
    }

    private record Point(
            @Tag(1) int x,
            @Tag(value = 2, form = Tag.Form.ZIGZAG) int y,
            @Tag(value = 3, absent = 7) int size) {}

    private record Drawing(
            @Tag(1) String name,
            @Tag(2) List<Point> points,
            @Tag(3) Optional<Colour> colour,
            @Tag(4) Map<String, Set<Integer>> layers) {}

    private record LaterDrawing(
            @Tag(1) String name,
            @Tag(3) Optional<LaterColour> colour,
            @Tag(9) List<Long> added,
            @Tag(10) String author) {}

    private sealed interface Shape {
        @Tag(1)
        @SuppressWarnings("UnusedMethod") // The codec reads it by reflection.
        String id();

        @Tag(2)
        record Dot(String id, @Tag(1) int x) implements Shape {}

        @Tag(3)
        record Label(String id, String text) implements Shape {}

        @Tag(4)
        record Nothing(String id) implements Shape {}
    }

    private sealed interface LaterShape {
        @Tag(9)
        record Star(@Tag(1) int points) implements LaterShape {}
    }

    private record Untagged(@Tag(1) int x, int y) {}

    private record TwiceTheSame(@Tag(1) int x, @Tag(1) int y) {}

    private sealed interface Unnumbered {
        @SuppressWarnings("UnusedNestedClass") // The codec finds it by reflection.
        record One(@Tag(1) int x) implements Unnumbered {}
    }

    private static <T> RecordCodec<T> codec(Class<T> type) {
        return new RecordCodec<>(type, List.of());
    }

    @Test
    void recordsComeBack() throws Exception {
        Drawing drawing = new Drawing(
                "Übung",
                List.of(new Point(-1, -2, 0), new Point(0, 0, 7), new Point(300, Integer.MIN_VALUE, 8)),
                Optional.of(Colour.BLUE),
                Map.of("b", Set.of(3, 1), "a", Set.of()));
        RecordCodec<Drawing> codec = codec(Drawing.class);
        assertThat(codec.decode(codec.encode(drawing))).isEqualTo(drawing);
    }

    @Test
    void missingFieldsHaveTheirValue() throws Exception {
        assertThat(codec(Point.class).encode(new Point(0, 0, 7))).isEmpty();
        assertThat(codec(Point.class).decode(new byte[0])).isEqualTo(new Point(0, 0, 7));
        assertThat(codec(Drawing.class).decode(new byte[0]))
                .isEqualTo(new Drawing("", List.of(), Optional.empty(), Map.of()));
    }

    @Test
    void fieldsOfALaterReleaseArePassedOver() throws Exception {
        byte[] later = codec(LaterDrawing.class)
                .encode(new LaterDrawing("x", Optional.of(LaterColour.RED), List.of(1L, -1L), "anna"));
        assertThat(codec(Drawing.class).decode(later))
                .isEqualTo(new Drawing("x", List.of(), Optional.of(Colour.RED), Map.of()));
    }

    @Test
    void constantsAndRecordsOfALaterReleaseAreRefusedInWords() {
        byte[] green =
                codec(LaterDrawing.class).encode(new LaterDrawing("x", Optional.of(LaterColour.GREEN), List.of(), ""));
        assertThatThrownBy(() -> codec(Drawing.class).decode(green))
                .isInstanceOf(NewerReleaseException.class)
                .hasMessageContaining("unknown colour, 3");
        byte[] star = codec(LaterShape.class).encode(new LaterShape.Star(5));
        assertThatThrownBy(() -> codec(Shape.class).decode(star))
                .isInstanceOf(NewerReleaseException.class)
                .hasMessageContaining("a shape of an unknown kind");
    }

    @Test
    void recordsOfASealedInterfaceShareTheirFirstFields() throws Exception {
        RecordCodec<Shape> codec = codec(Shape.class);
        for (Shape shape : List.of(new Shape.Dot("a", 0), new Shape.Label("b", ""), new Shape.Nothing("c"))) {
            assertThat(codec.decode(codec.encode(shape))).isEqualTo(shape);
        }
    }

    @Test
    void recordsThatCannotBeWrittenAreRefusedAtOnce() {
        for (Class<?> type : List.of(Untagged.class, TwiceTheSame.class, Unnumbered.class)) {
            assertThatThrownBy(() -> codec(type)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void cutOffBytesAreInvalid() {
        byte[] bytes = codec(Shape.class).encode(new Shape.Label("b", "long enough"));
        for (int length = 4; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> codec(Shape.class).decode(cut)).isInstanceOf(InvalidProtocolBufferException.class);
        }
    }
}
