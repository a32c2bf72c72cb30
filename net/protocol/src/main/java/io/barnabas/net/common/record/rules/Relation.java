package io.barnabas.net.common.record.rules;

/** The result of comparing a field with a typed value. */
enum Relation {
    LESS,
    EQUAL,
    GREATER,
    /** Different texts that spell the same number, such as the ids 007 and 7. */
    TIED,
    /** Different values without an order, such as true and false. */
    DIFFERENT,
    /** Values of different types, such as a number and a word. */
    INCOMPARABLE;

    static Relation of(int order) {
        if (order == 0) {
            return EQUAL;
        }
        return order < 0 ? LESS : GREATER;
    }
}
