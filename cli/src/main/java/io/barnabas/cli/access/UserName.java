package io.barnabas.cli.access;

import io.barnabas.cli.shared.CommandFailedException;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A user on a command line: {@code anna}, or {@code User:anna} as Kafka's tools write it.
 *
 * @param login the name with which the user logs in; {@code *} stands for all users
 */
record UserName(String login) {

    private static final String USER = "User:";

    /** @throws TypeConversionException when the text names no user */
    static UserName parse(String text) {
        if (startsWith(text, "Group:")) {
            throw new TypeConversionException(
                    "'" + text + "' refers to a group of users, but ACLs apply only to users; if it is a user name,"
                            + " write " + USER + text);
        }
        String login = startsWith(text, USER) ? text.substring(USER.length()) : text;
        if (login.isEmpty()) {
            throw new TypeConversionException("the user's name is empty");
        }
        return new UserName(login);
    }

    private static boolean startsWith(String text, String type) {
        return text.regionMatches(true, 0, type, 0, type.length());
    }

    /**
     * Returns the existing user that a text names. A login that is spelled exactly like the text has priority, so that every
     * name in {@code user list} can be used as it is shown.
     *
     * @throws CommandFailedException when there is no such user
     */
    static UserName among(Set<String> logins, String text) {
        String login = logins.contains(text) || !startsWith(text, USER) ? text : text.substring(USER.length());
        if (!logins.contains(login)) {
            throw new CommandFailedException("there is no user '" + login + "'; 'barnabas user list' lists the users");
        }
        return new UserName(login);
    }

    /** Returns a principal in the shortest form that {@link #parse} reads as the same user. */
    static String shown(String principal) {
        return principal.startsWith(USER) ? new UserName(principal.substring(USER.length())).toString() : principal;
    }

    /** The user as access rules name it. */
    String principal() {
        return USER + login;
    }

    @Override
    public String toString() {
        return login.isEmpty() || startsWith(login, USER) || startsWith(login, "Group:") ? principal() : login;
    }

    /** Parses a user from a command line. */
    static final class Converter implements ITypeConverter<UserName> {
        @Override
        public UserName convert(String text) {
            return parse(text);
        }
    }
}
