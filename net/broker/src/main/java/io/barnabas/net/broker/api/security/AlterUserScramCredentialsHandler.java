package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.UserChange;
import io.barnabas.net.admin.report.StoredScramKeys;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * AlterUserScramCredentials (KIP-554): sets passwords and deletes users. Clients send a password salted and hashed; the
 * stored credential can check a password, but does not suffice to log in. A restore sends that itself: {@link StoredScramKeys}.
 */
public final class AlterUserScramCredentialsHandler
        implements ApiHandler<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData> {

    /** The most iterations, as in Kafka: with more, one login would hold a thread for long. */
    private static final int MOST_ITERATIONS = 16_384;

    private final Broker broker;
    private final Proposals proposals;

    public AlterUserScramCredentialsHandler(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
    }

    @Override
    public CompletionStage<AlterUserScramCredentialsResponseData> handle(
            RequestContext context, AlterUserScramCredentialsRequestData request) {
        // Catches up first, to find users that another node has just added.
        return proposals.catchUp().thenCompose(caughtUp -> {
            Map<String, ApiError> outcomes = new TreeMap<>();
            List<UserChange> changes = changes(request, outcomes);
            changes.removeIf(change ->
                    Objects.requireNonNull(outcomes.get(change.user())).isFailure());
            CompletableFuture<Proposals.Answer> changed =
                    changes.isEmpty() ? CompletableFuture.completedFuture(caughtUp) : change(changes);
            return changed.thenApply(answer -> answer(outcomes, answer));
        });
    }

    /** Revokes tokens a second time after the change, since a user can create them until then. */
    private CompletableFuture<Proposals.Answer> change(List<UserChange> changes) {
        RemovedUsers removed = RemovedUsers.by(changes, broker.image().security());
        return revokeTokens(removed, new Proposals.Answer.Done(new CommandReply.Done()))
                .thenCompose(revoked -> proposeAfter(revoked, new MetadataCommand.ChangeUsers(changes)))
                .thenCompose(changed -> revokeTokens(removed, changed));
    }

    private CompletableFuture<Proposals.Answer> revokeTokens(RemovedUsers removed, Proposals.Answer before) {
        CompletableFuture<Proposals.Answer> last = CompletableFuture.completedFuture(before);
        for (MetadataCommand command : removed.revocations(broker.image().security(), broker.nowMs())) {
            last = last.thenCompose(previous -> proposeAfter(previous, command))
                    .thenApply(answer -> answer instanceof Proposals.Answer.Failed failed
                                    && failed.error() == Errors.DELEGATION_TOKEN_NOT_FOUND
                            ? before
                            : answer);
        }
        return last;
    }

    private CompletableFuture<Proposals.Answer> proposeAfter(Proposals.Answer previous, MetadataCommand command) {
        return previous instanceof Proposals.Answer.Failed
                ? CompletableFuture.completedFuture(previous)
                : proposals.propose(command);
    }

    private List<UserChange> changes(AlterUserScramCredentialsRequestData request, Map<String, ApiError> outcomes) {
        List<UserChange> changes = new ArrayList<>();
        Set<String> named = new HashSet<>();
        for (ScramCredentialUpsertion wanted : request.upsertions()) {
            ApiError validationError =
                    named.add(wanted.mechanism() + wanted.name()) ? validationError(wanted) : twice(wanted.name());
            outcomes.merge(wanted.name(), validationError, AlterUserScramCredentialsHandler::worse);
            if (validationError.isSuccess()) {
                changes.add(new UserChange(
                        wanted.name(),
                        mechanism(wanted.mechanism()).orElseThrow().mechanismName(),
                        Optional.of(proof(wanted))));
            }
        }
        Map<String, Map<String, String>> users = broker.image().security().users();
        for (ScramCredentialDeletion wanted : request.deletions()) {
            Optional<String> mechanism = mechanism(wanted.mechanism()).map(ScramMechanism::mechanismName);
            ApiError validationError =
                    named.add(wanted.mechanism() + wanted.name()) ? ApiError.NONE : twice(wanted.name());
            if (mechanism.isEmpty()) {
                validationError = new ApiError(
                        Errors.UNSUPPORTED_SASL_MECHANISM, "mechanism " + wanted.mechanism() + " is unknown");
            } else if (!users.getOrDefault(wanted.name(), Map.of()).containsKey(mechanism.get())) {
                validationError = new ApiError(
                        Errors.RESOURCE_NOT_FOUND, "user '" + wanted.name() + "' has no " + mechanism.get());
            }
            outcomes.merge(wanted.name(), validationError, AlterUserScramCredentialsHandler::worse);
            if (validationError.isSuccess()) {
                changes.add(new UserChange(wanted.name(), mechanism.get(), Optional.empty()));
            }
        }
        return changes;
    }

    private static ApiError worse(ApiError one, ApiError other) {
        return one.isFailure() ? one : other;
    }

    private static ApiError twice(String name) {
        return new ApiError(Errors.DUPLICATE_RESOURCE, "user '" + name + "' appears twice in the request");
    }

    private static ApiError validationError(ScramCredentialUpsertion wanted) {
        Optional<ScramMechanism> mechanism = mechanism(wanted.mechanism());
        if (mechanism.isEmpty()) {
            return new ApiError(Errors.UNSUPPORTED_SASL_MECHANISM, "mechanism " + wanted.mechanism() + " is unknown");
        }
        if (wanted.name().isEmpty()) {
            return new ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "a user needs a name");
        }
        int keyBytes = formatter(mechanism.get()).hash(new byte[0]).length;
        if (StoredScramKeys.of(wanted)
                .filter(stored -> stored.salt().length == 0
                        || stored.storedKey().length != keyBytes
                        || stored.serverKey().length != keyBytes)
                .isPresent()) {
            return new ApiError(
                    Errors.UNACCEPTABLE_CREDENTIAL,
                    "a stored credential must have a salt and two keys of " + keyBytes + " bytes");
        }
        int least = mechanism.get().minIterations();
        return wanted.iterations() < least || wanted.iterations() > MOST_ITERATIONS
                ? new ApiError(
                        Errors.UNACCEPTABLE_CREDENTIAL,
                        wanted.iterations() + " is not a valid number of iterations; expected " + least + " to "
                                + MOST_ITERATIONS)
                : ApiError.NONE;
    }

    private static Optional<ScramMechanism> mechanism(byte type) {
        String name =
                org.apache.kafka.clients.admin.ScramMechanism.fromType(type).mechanismName();
        return Optional.ofNullable(ScramMechanism.forMechanismName(name));
    }

    private static ScramFormatter formatter(ScramMechanism mechanism) {
        try {
            return new ScramFormatter(mechanism);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has the hashes of SCRAM", e);
        }
    }

    private static String proof(ScramCredentialUpsertion wanted) {
        Optional<ScramCredential> stored = StoredScramKeys.of(wanted);
        if (stored.isPresent()) {
            return ScramCredentialUtils.credentialToString(stored.get());
        }
        try {
            ScramFormatter scram = formatter(mechanism(wanted.mechanism()).orElseThrow());
            return ScramCredentialUtils.credentialToString(new ScramCredential(
                    wanted.salt(),
                    scram.storedKey(scram.clientKey(wanted.saltedPassword())),
                    scram.serverKey(wanted.saltedPassword()),
                    wanted.iterations()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has the hashes of SCRAM", e);
        }
    }

    private static AlterUserScramCredentialsResponseData answer(
            Map<String, ApiError> outcomes, Proposals.Answer answer) {
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        outcomes.forEach((user, outcome) -> {
            ApiError error = outcome.isSuccess() && answer instanceof Proposals.Answer.Failed failed
                    ? new ApiError(failed.error(), failed.message())
                    : outcome;
            response.results()
                    .add(new AlterUserScramCredentialsResult()
                            .setUser(user)
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message()));
        });
        return response;
    }
}
