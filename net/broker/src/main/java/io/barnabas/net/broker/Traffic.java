package io.barnabas.net.broker;

/** The bytes and records that clients write (in) and read (out): a count, or a rate per second. */
public record Traffic(double bytesIn, double bytesOut, double recordsIn, double recordsOut) {

    public static final Traffic NONE = new Traffic(0, 0, 0, 0);

    public Traffic plus(Traffic other) {
        return new Traffic(
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut,
                recordsIn + other.recordsIn,
                recordsOut + other.recordsOut);
    }

    public Traffic times(double factor) {
        return new Traffic(bytesIn * factor, bytesOut * factor, recordsIn * factor, recordsOut * factor);
    }
}
