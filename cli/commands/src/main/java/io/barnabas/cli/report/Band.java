package io.barnabas.cli.report;

/**
 * A marked interval of the horizontal axis.
 *
 * @param from its beginning, as a value of the axis
 * @param to its end
 * @param label the state in the interval, in a word or two
 * @param detail text shown when the band is pointed at
 */
public record Band(double from, double to, String label, String detail) {}
