package io.barnabas.net.feature.copy.link.source;

import io.barnabas.metadata.rules.image.Link;
import io.barnabas.metadata.rules.image.LinkSource;
import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.admin.message.link.LinkProblem.Kind;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Describes the failures of clients for the source of a link. */
public final class SourceProblems {

    private SourceProblems() {}

    /** Describes a failure of a link that exists. */
    public static LinkProblem of(Link link, Throwable failure) {
        LinkProblem problem = of(link.source(), failure);
        String update = "'barnabas link update " + link.name();
        String more = switch (problem.kind()) {
            case AUTHENTICATION -> " Then run " + update + " --source-config FILE'.";
            case SOURCE_UNREACHABLE ->
                " If the source has moved, run " + update
                        + " --from HOST:PORT'; if it is lost, run 'barnabas link failover " + link.name()
                        + "'.";
            default -> "";
        };
        return new LinkProblem(problem.kind(), problem.text(), (problem.advice() + more).strip());
    }

    /** Describes a failure without advice on commands, which a link that is not created yet cannot use. */
    public static LinkProblem of(LinkSource source, Throwable failure) {
        String at = "The source at " + String.join(",", source.addresses());
        String reason = sentence(Causes.message(Causes.root(failure)));
        if (has(failure, SslAuthenticationException.class)) {
            return new LinkProblem(
                    Kind.AUTHENTICATION,
                    at + " and this cluster cannot complete a TLS handshake: " + reason,
                    "Check that the trust store in the --source-config file contains the CA of the"
                            + " source's certificates, and that those certificates match the source's host names"
                            + " and have not expired.");
        }
        if (has(failure, AuthenticationException.class)) {
            return new LinkProblem(
                    Kind.AUTHENTICATION,
                    at + " rejects the credentials: " + reason,
                    "Check the user, the password and the mechanism in the --source-config file.");
        }
        if (has(failure, AuthorizationException.class)) {
            return new LinkProblem(
                    Kind.AUTHORIZATION,
                    at + " denies the link's user a permission: " + reason,
                    "At the source, allow that user to read and describe the topics and their settings, and to describe"
                            + " the groups and the cluster.");
        }
        // A subclass of InvalidConfigurationException.
        if (has(failure, UnsupportedVersionException.class)) {
            return new LinkProblem(
                    Kind.OTHER,
                    at + " does not support a request: " + reason,
                    "A source needs the protocol of Kafka 2.1 or later.");
        }
        if (has(failure, InvalidConfigurationException.class)) {
            return new LinkProblem(
                    Kind.OTHER,
                    "The client settings cannot be used: " + reason,
                    "Check the certificates and keys in the --source-config file.");
        }
        if (has(failure, ConfigException.class)) {
            return new LinkProblem(
                    Kind.SOURCE_UNREACHABLE, at + " cannot be contacted: " + reason, "Check the host names.");
        }
        if (has(failure, RetriableException.class)
                || has(failure, TimeoutException.class)
                || has(failure, IOException.class)) {
            return unreachable(source);
        }
        return new LinkProblem(Kind.OTHER, "A request to the source has failed: " + reason, "");
    }

    public static LinkProblem unreachable(LinkSource source) {
        return new LinkProblem(
                Kind.SOURCE_UNREACHABLE,
                "The source at " + String.join(",", source.addresses()) + " does not respond.",
                "Check that the source is running, that every node here can reach the addresses that its"
                        + " brokers advertise, and that its listener on that port expects "
                        + SourceSettings.summary(source.secretSettings()) + ".");
    }

    /** Describes that another cluster than the link's source answers at its addresses. */
    public static LinkProblem wrongCluster(Link link, String foundId) {
        return new LinkProblem(
                Kind.WRONG_CLUSTER,
                "Cluster " + foundId + " responds at "
                        + String.join(",", link.source().addresses()) + ", but the source is cluster "
                        + link.source().clusterId() + ". Nothing is mirrored from that address.",
                "If the source has moved, run 'barnabas link update " + link.name()
                        + " --from HOST:PORT'; if it was replaced by an empty cluster, run 'barnabas link failover "
                        + link.name() + "'.");
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> type) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(type::isInstance);
    }

    private static String sentence(String message) {
        return message.endsWith(".") ? message : message + ".";
    }
}
