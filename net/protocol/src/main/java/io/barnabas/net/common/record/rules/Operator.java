package io.barnabas.net.common.record.rules;

/** The operators of a comparison. */
enum Operator {
    EQUAL,
    NOT_EQUAL,
    LESS,
    AT_MOST,
    GREATER,
    AT_LEAST;

    static Operator of(String sign) {
        return switch (sign) {
            case "=", "==" -> EQUAL;
            case "!=", "!==", "<>" -> NOT_EQUAL;
            case "<" -> LESS;
            case "<=" -> AT_MOST;
            case ">" -> GREATER;
            case ">=" -> AT_LEAST;
            default -> throw new IllegalArgumentException(sign + " is not an operator");
        };
    }

    boolean orders() {
        return this != EQUAL && this != NOT_EQUAL;
    }

    boolean accepts(Relation relation) {
        return switch (relation) {
            case LESS -> this == LESS || this == AT_MOST || this == NOT_EQUAL;
            case EQUAL -> this == EQUAL || this == AT_MOST || this == AT_LEAST;
            case GREATER -> this == GREATER || this == AT_LEAST || this == NOT_EQUAL;
            case TIED -> this == AT_MOST || this == AT_LEAST || this == NOT_EQUAL;
            case DIFFERENT, INCOMPARABLE -> this == NOT_EQUAL;
        };
    }
}
