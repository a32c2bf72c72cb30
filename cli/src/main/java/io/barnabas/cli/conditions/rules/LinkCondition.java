package io.barnabas.cli.conditions.rules;

import java.util.List;
import java.util.Locale;

/** The defect of a link. */
public sealed interface LinkCondition {

    /** All packets are dropped. */
    record Cut() implements LinkCondition {}

    /** A port on which a node accepts the connections of other nodes. */
    enum Port {
        METADATA,
        REPLICATION
    }

    /** The connections that the sender opens to these ports pass nothing. Those that the receiver opens work. */
    record Blocked(List<Port> ports) implements LinkCondition {

        public Blocked {
            ports = List.copyOf(ports);
        }
    }

    /** Packets of 1,280 bytes or more are dropped, and the sender is not told. */
    record WrongMtu() implements LinkCondition {}

    /**
     * Some packets are dropped.
     *
     * @param oneIn one in this many packets is dropped: 2, 4, 8, 16 or 32
     */
    record Lossy(int oneIn) implements LinkCondition {

        public Lossy {
            if (oneIn < 2 || oneIn > 32 || Integer.bitCount(oneIn) != 1) {
                throw new IllegalArgumentException("one packet in 2, 4, 8, 16 or 32 is lost, not in " + oneIn);
            }
        }
    }

    /**
     * The bandwidth is limited, so packets are queued.
     *
     * @param kilobitsPerSecond the bandwidth
     */
    record Slow(int kilobitsPerSecond) implements LinkCondition {

        public Slow {
            if (kilobitsPerSecond < 8) {
                throw new IllegalArgumentException("a link passes 8 kbit/s or more, not " + kilobitsPerSecond);
            }
        }
    }

    /** Returns a description for the user. */
    default String words() {
        return switch (this) {
            case Cut cut -> "all packets";
            case Blocked(List<Port> ports) ->
                ports.size() > 1 ? "both ports" : ports.getFirst().name().toLowerCase(Locale.ROOT) + " port";
            case WrongMtu mtu -> "large packets";
            case Lossy lossy -> "one packet in " + lossy.oneIn();
            case Slow slow -> slow.kilobitsPerSecond() + " kbit/s";
        };
    }

    /** Returns the worse of two conditions. A cut is worse than packet loss, which is worse than a low bandwidth. */
    default LinkCondition worse(LinkCondition other) {
        return rank() > other.rank() || (rank() == other.rank() && degree() <= other.degree()) ? this : other;
    }

    private int rank() {
        return switch (this) {
            case Cut cut -> 4;
            case Blocked blocked -> 3;
            case WrongMtu mtu -> 2;
            case Lossy lossy -> 1;
            case Slow slow -> 0;
        };
    }

    private int degree() {
        return switch (this) {
            case Cut cut -> 0;
            case Blocked blocked -> -blocked.ports().size();
            case WrongMtu mtu -> 0;
            case Lossy lossy -> lossy.oneIn();
            case Slow slow -> slow.kilobitsPerSecond();
        };
    }
}
