package io.barnabas.net.raft;

import java.io.IOException;
import java.util.stream.Stream;

/**
 * Why a node refuses a hello. Its frame has the code as one character, and then the reason.
 *
 * @param reason for people only
 */
record HelloRefusal(Code code, String reason) {

    /** What the refused node may conclude. */
    enum Code {
        /** The node that was dialed is not at this address, or not in the caller's cluster or history. */
        MISMATCH(1),
        /** Another process runs as the caller's node. */
        DUPLICATE(2),
        /** The node is there, but does not talk to the caller now. This is also assumed of release 0.4.0, which sends no code. */
        UNAVAILABLE(3);

        final byte number;

        Code(int code) {
            this.number = (byte) code;
        }
    }

    /** The level that the first release with codes announces. */
    private static final int FIRST_LEVEL = 11;

    static HelloRefusal mismatch(String reason) {
        return new HelloRefusal(Code.MISMATCH, reason);
    }

    static HelloRefusal unavailable(String reason) {
        return new HelloRefusal(Code.UNAVAILABLE, UnansweredException.PREFIX + reason);
    }

    /** Returns the text of the frame for the sender of a hello. */
    String textFor(Hello hello) {
        return ReleaseCheck.newestLevel(hello) >= FIRST_LEVEL ? (char) code.number + reason : reason;
    }

    static HelloRefusal read(String text) {
        if (text.isEmpty() || text.charAt(0) >= ' ') {
            return new HelloRefusal(Code.UNAVAILABLE, text);
        }
        Code code = Stream.of(Code.values())
                .filter(known -> known.number == text.charAt(0))
                .findAny()
                .orElse(Code.UNAVAILABLE);
        return new HelloRefusal(code, text.substring(1));
    }

    /** Returns the failure of the refused connection. */
    IOException failure() {
        String message = "it rejects this node: " + reason;
        return code == Code.UNAVAILABLE ? new UnansweredException(message) : new IOException(message);
    }
}
