package io.barnabas.net.node.recovery.rules;

/**
 * Records that a partition lacks after a recovery, or may lack.
 *
 * @param partition a name such as {@code orders:0}
 * @param sentence the description for the operator
 */
public record Loss(String partition, Extent extent, String sentence) {

    /** Which records are affected. */
    public enum Extent {
        /** The newest ones, if only lost nodes had them. */
        NEWEST,
        /** Any, since no intact replica has survived. */
        ANY,
        /** Records that a survivor held. No plan announces this. */
        HELD
    }
}
