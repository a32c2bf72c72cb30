package io.barnabas.net.admin.message;

/** An entry of {@code SharedEntries}. Of two entries with the same id only the {@link #version} may differ. */
public interface Shared {

    String id();

    /** Each group has a bound of its own, so that many entries of one cannot displace those of another. */
    String group();

    /** A full group drops the entry with the earliest time. */
    long timeMs();

    /** An entry replaces one with a lower version. */
    default int version() {
        return 0;
    }
}
