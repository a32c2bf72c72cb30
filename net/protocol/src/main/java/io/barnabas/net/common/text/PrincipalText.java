package io.barnabas.net.common.text;

import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Converts between a user's login and the form that people type: {@code anna}, or {@code User:anna} as in Kafka's tools. */
public final class PrincipalText {
    /** The prefix of every client's principal. */
    public static final String USER = "User:";

    /** The prefix of a group of users, which a token names. */
    public static final String GROUP = "Group:";

    private PrincipalText() {}

    /** Returns the login that a text names; throws {@link IllegalArgumentException} when it names no user. */
    public static String login(String text) {
        if (startsWith(text, GROUP)) {
            throw new IllegalArgumentException(
                    "'" + text + "' refers to a group of users, but one user is expected; if it is a user name,"
                            + " write " + USER + text);
        }
        String login = withoutType(text);
        if (login.isEmpty()) {
            throw new IllegalArgumentException("the user's name is empty");
        }
        return login;
    }

    /** Returns the principal of the user or the group that a text names, for an ACL. */
    public static String principal(String text) {
        if (!startsWith(text, GROUP)) {
            return USER + login(text);
        }
        String name = text.substring(GROUP.length());
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the group's name is empty");
        }
        return GROUP + name;
    }

    /** Returns a text without a leading {@code User:}, in whatever case. */
    public static String withoutType(String text) {
        return startsWith(text, USER) ? text.substring(USER.length()) : text;
    }

    /** Returns the shortest text that {@link #login} reads as this login. */
    public static String of(String login) {
        return login.isEmpty() || startsWith(login, USER) || startsWith(login, GROUP) ? USER + login : login;
    }

    private static boolean startsWith(String text, String type) {
        return text.regionMatches(true, 0, type, 0, type.length());
    }

    /** Splits a principal that the metadata has stored, such as {@code User:anna}, at its first colon. */
    public static KafkaPrincipal stored(String principal) {
        int colon = principal.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("'" + principal + "' is not a principal; expected TYPE:NAME");
        }
        return new KafkaPrincipal(principal.substring(0, colon), principal.substring(colon + 1));
    }
}
