package io.barnabas.cli.bench.rules;

import java.util.List;

/**
 * One number that a measurement found.
 *
 * @param name the name of the quantity
 * @param unit its unit, such as {@code MB/s}; MB and GB are powers of ten
 * @param value the number
 * @param better whether higher or lower is better
 * @param parts the same figure in parts of the measurement: in its {@link Slices}, or after each of its faults; may be empty
 */
public record Figure(String name, String unit, double value, Better better, List<Double> parts) {

    public Figure {
        parts = List.copyOf(parts);
    }

    public Figure(String name, String unit, double value, Better better) {
        this(name, unit, value, better, List.of());
    }

    public Figure withParts(List<Double> values) {
        return new Figure(name, unit, value, better, values);
    }

    /** Returns the same number as one that says nothing of quality, since two systems do not have it under equal terms. */
    public Figure unrated() {
        return new Figure(name, unit, value, Better.NEITHER, parts);
    }

    /** Whether a higher or a lower number is better. */
    public enum Better {
        HIGHER,
        LOWER,
        /** The number describes the measurement and says nothing of its quality. */
        NEITHER
    }

    /** Returns the unit of the ratio of two figures with that unit. */
    public static String ratioOf(String unit) {
        return unit.isEmpty() ? "ratio" : "ratio of " + unit;
    }

    public static Figure high(String name, String unit, double value) {
        return new Figure(name, unit, value, Better.HIGHER);
    }

    public static Figure low(String name, String unit, double value) {
        return new Figure(name, unit, value, Better.LOWER);
    }

    public static Figure plain(String name, String unit, double value) {
        return new Figure(name, unit, value, Better.NEITHER);
    }
}
