package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.message.SpaceMessages;
import io.barnabas.net.admin.report.BroughtItems;
import io.barnabas.net.common.compare.ClusterException;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.jspecify.annotations.Nullable;

/** Reads the source's users and spaces, with the tagged fields that Kafka's {@code Admin} cannot send. For one thread. */
final class SourceUsers implements AutoCloseable {

    /** Kept open, since every login is checked and logged by the source. */
    private @Nullable KafkaConnection connection;

    /**
     * The source's answer.
     *
     * @param error why the source names no users
     * @param credentials the stored credentials by user and mechanism
     * @param withoutKeys the users whose credentials the source does not give
     * @param brought what the source's own links have brought from this cluster; empty unless the source knows links
     */
    record Answer(
            Errors error,
            Map<String, Map<String, String>> credentials,
            Set<String> withoutKeys,
            Optional<List<BroughtItems>> brought) {

        static Answer refused(Errors error) {
            return new Answer(error, Map.of(), Set.of(), Optional.empty());
        }
    }

    Answer read(SyncRound round, String standbyId) {
        DescribeUserScramCredentialsRequestData request = new DescribeUserScramCredentialsRequestData();
        Tags.USERS_STANDBY_ID.put(request, standbyId);
        return call(
                        round,
                        open -> parse(open.call(
                                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                                (short) 0,
                                request,
                                DescribeUserScramCredentialsResponseData.class)))
                .orElse(Answer.refused(Errors.UNSUPPORTED_VERSION));
    }

    /** Returns the source's spaces; empty if its release has none. */
    Optional<SpaceMessages.All> spaces(SyncRound round) {
        try {
            return call(round, open -> AdminApis.SPACE_LIST.call(open, new SpaceMessages.Query(false)));
        } catch (AdminException e) {
            if (e.isUnsupported()) {
                return Optional.empty();
            }
            throw new ClusterException(e.reason(), e);
        }
    }

    private interface Call<T> {
        T on(KafkaConnection connection) throws IOException;
    }

    /** Returns nothing if the source does not serve the request. */
    private <T> Optional<T> call(SyncRound round, Call<T> call) {
        for (boolean isNew = connection == null; true; isNew = true) {
            try {
                if (connection == null) {
                    connection = round.source().cluster().connect(round.sourceNode(), Standby.TIMEOUT);
                }
                return Optional.of(call.on(connection));
            } catch (IOException e) {
                if (Causes.root(e) instanceof UnsupportedVersionException) {
                    return Optional.empty();
                }
                close();
                if (isNew) {
                    throw new ClusterException(Causes.message(e), e);
                }
            }
        }
    }

    private static Answer parse(DescribeUserScramCredentialsResponseData response) throws IOException {
        if (response.errorCode() != Errors.NONE.code()) {
            return Answer.refused(Errors.forCode(response.errorCode()));
        }
        Map<String, Map<String, String>> credentials = new HashMap<>();
        Set<String> withoutKeys = new HashSet<>();
        for (var user : response.results()) {
            Map<String, String> byMechanism = new HashMap<>();
            for (var info : user.credentialInfos()) {
                ScramMechanism mechanism = ScramMechanism.fromType(info.mechanism());
                Tags.USERS_CREDENTIAL
                        .text(info)
                        .filter(stored -> mechanism != ScramMechanism.UNKNOWN && isCredential(stored))
                        .ifPresent(stored -> byMechanism.put(mechanism.mechanismName(), stored));
            }
            if (byMechanism.isEmpty()) {
                withoutKeys.add(user.user());
            } else {
                credentials.put(user.user(), byMechanism);
            }
        }
        Optional<String> brought = Tags.USERS_BROUGHT_ITEMS.text(response);
        return new Answer(
                Errors.NONE,
                credentials,
                withoutKeys,
                brought.isPresent() ? Optional.of(BroughtItems.fromJson(brought.get())) : Optional.empty());
    }

    /** A credential that cannot be parsed would break the logins of all users here. */
    private static boolean isCredential(String stored) {
        try {
            return ScramCredentialUtils.credentialFromString(stored).iterations() > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
