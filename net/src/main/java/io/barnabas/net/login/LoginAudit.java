package io.barnabas.net.login;

import io.barnabas.net.RefusalLog;
import java.net.InetSocketAddress;
import org.ietf.jgss.GSSException;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs failed logins with the name and the address of the client. Each existing user's failures are counted apart, since
 * services may share an address; unknown names are counted together, so that guesses do not fill the log.
 */
public final class LoginAudit {

    private static final RefusalLog LOG = new RefusalLog(LoggerFactory.getLogger("io.barnabas.audit"), Level.INFO);

    private static final int LONGEST_EXPLANATION = 300;

    private LoginAudit() {}

    /** Logs a failed login. */
    public static void refused(Login login, InetSocketAddress remote, LoginFailedException reason) {
        String who = login.claimed().isEmpty() ? "login" : "login of '" + login.claimed() + "'";
        LOG.refused(
                login.claimsUser() ? "logins of '" + login.claimed() + "' refused" : "logins refused",
                remote,
                who + " from " + remote.getAddress().getHostAddress() + " refused: " + reason.getMessage()
                        + explanation(reason));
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
        String line = text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?");
        return line.length() <= longest ? line : line.substring(0, longest) + "...";
    }
}
