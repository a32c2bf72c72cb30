package io.barnabas.net.broker.security.login;

import io.barnabas.net.RefusalLog;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Controls;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.stream.Stream;
import org.ietf.jgss.GSSException;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs failed logins with the name and the address of the client. Each cause and each existing user's failures are counted
 * apart, since services may share an address; unknown names are counted together, so that guesses do not fill the log.
 */
public final class LoginAudit {

    private static final RefusalLog LOG = new RefusalLog(LoggerFactory.getLogger("io.barnabas.audit"), Level.INFO);

    private static final int LONGEST_EXPLANATION = 300;

    /**
     * The failures that are counted together.
     *
     * @param answer what the client is told
     * @param origin the code that has found an explained cause; it stands for the explanation, whose words a client can vary
     */
    private record Kind(String logins, String answer, Optional<StackTraceElement> origin) {}

    private LoginAudit() {}

    /** Logs a failed login. */
    public static void refused(Login login, InetSocketAddress remote, LoginFailedException reason) {
        if (reason.getCause() != null && Causes.root(reason) instanceof LoginFailedException ofToken) {
            refused(remote, Causes.message(ofToken));
            return;
        }
        String who = login.claimed().isEmpty() ? "login" : "login of '" + login.claimed() + "'";
        String logins = login.claimsUser() ? "logins of '" + login.claimed() + "'" : "logins";
        String answer = Causes.message(reason);
        String explanation = explanation(reason);
        Optional<StackTraceElement> origin = explanation.isEmpty()
                ? Optional.empty()
                : Stream.of(Causes.root(reason).getStackTrace()).findFirst();
        String refused = " refused: " + answer + explanation;
        LOG.refused(
                new Kind(logins, answer, origin),
                logins + refused,
                remote,
                who + " from " + remote.getAddress().getHostAddress() + refused);
    }

    /** Logs a refused token or single sign-on. The reason must not have words that the client has chosen. */
    public static void refused(InetSocketAddress remote, String reason) {
        LOG.refused(
                "logins refused: " + reason,
                remote,
                "login from " + remote.getAddress().getHostAddress() + " refused: " + reason);
    }

    /** Logs a single sign-on that has failed before there was a token. The reason may quote the provider. */
    public static void signOnFailed(InetSocketAddress remote, int status, String reason) {
        String failed = " failed: " + oneLine(reason, LONGEST_EXPLANATION);
        LOG.refused(
                status,
                "single sign-on" + failed,
                remote,
                "single sign-on from " + remote.getAddress().getHostAddress() + failed);
    }

    /** Returns the cause for operators, if one is known to have no secrets. Others may quote what the client has sent. */
    private static String explanation(LoginFailedException reason) {
        for (Throwable cause = reason; cause != null; cause = cause.getCause()) {
            if (cause instanceof ExplainedSaslException || cause instanceof GSSException) {
                return ": " + oneLine(String.valueOf(cause.getMessage()), LONGEST_EXPLANATION);
            }
        }
        return "";
    }

    /** Returns text that a client may have chosen, shortened and without control characters. */
    static String oneLine(String text, int longest) {
        String line = Controls.line(text);
        return line.length() <= longest ? line : line.substring(0, longest) + "...";
    }
}
