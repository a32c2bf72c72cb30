package io.barnabas.cli.access;

import static io.barnabas.net.common.text.PrincipalText.USER;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.text.PrincipalText;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A user on a command line: {@code anna}, or {@code User:anna} as Kafka's tools write it.
 *
 * @param login the name with which the user logs in; {@code *} stands for all users
 */
public record UserName(String login) {

    /** @throws TypeConversionException when the text names no user */
    static UserName parse(String text) {
        try {
            return new UserName(PrincipalText.login(text));
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /**
     * Returns the existing user that a text names. A login that is spelled exactly like the text has priority, so that every
     * name in {@code user list} can be used as it is shown.
     *
     * @throws CommandFailedException when there is no such user
     */
    static UserName among(Set<String> logins, String text) {
        String login = logins.contains(text) ? text : PrincipalText.withoutType(text);
        if (!logins.contains(login)) {
            throw new CommandFailedException(
                    "there is no user '" + login
                            + "'; 'barnabas user list' lists the users with a password. To lock out the user of a token or a certificate, add a deny ACL");
        }
        return new UserName(login);
    }

    /** Returns a principal in the shortest form that {@link #parse} reads as the same user. */
    public static String shown(String principal) {
        return principal.startsWith(USER) ? new UserName(principal.substring(USER.length())).toString() : principal;
    }

    /** The user as access rules name it. */
    String principal() {
        return USER + login;
    }

    @Override
    public String toString() {
        return PrincipalText.of(login);
    }

    /** Parses a user from a command line. */
    static final class Converter implements ITypeConverter<UserName> {
        @Override
        public UserName convert(String text) {
            return parse(text);
        }
    }
}
