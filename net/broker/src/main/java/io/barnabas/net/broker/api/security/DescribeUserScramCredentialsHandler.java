package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.report.BroughtItems;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;

/**
 * DescribeUserScramCredentials (KIP-554): returns the users with passwords, and the mechanism and iterations of their
 * credentials. The link of a standby cluster also gets the stored credentials, if its user could set any password anyway; see
 * {@link LinkTags}.
 */
public final class DescribeUserScramCredentialsHandler
        implements ApiHandler<DescribeUserScramCredentialsRequestData, DescribeUserScramCredentialsResponseData> {

    private final BrokerView broker;

    public DescribeUserScramCredentialsHandler(BrokerView broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<DescribeUserScramCredentialsResponseData> handle(
            RequestContext context, DescribeUserScramCredentialsRequestData request) {
        MetadataImage image = broker.image();
        Map<String, Map<String, String>> users = image.security().users();
        Map<String, Integer> mentions = new TreeMap<>();
        if (request.users() == null || request.users().isEmpty()) {
            users.keySet().forEach(user -> mentions.put(user, 1));
        } else {
            request.users().stream().map(UserName::name).forEach(user -> mentions.merge(user, 1, Integer::sum));
        }
        DescribeUserScramCredentialsResponseData response = new DescribeUserScramCredentialsResponseData();
        Optional<String> standby = Tags.USERS_STANDBY_ID.text(request);
        boolean withKeys = standby.isPresent() && context.access().quietly().allowsCluster(Operation.ALTER);
        mentions.forEach((user, times) -> response.results().add(describe(users, user, times, withKeys)));
        standby.ifPresent(id -> Tags.USERS_BROUGHT_ITEMS.put(response, BroughtItems.toJson(broughtFrom(image, id))));
        return CompletableFuture.completedFuture(response);
    }

    private static List<BroughtItems> broughtFrom(MetadataImage image, String clusterId) {
        return image.links().all().stream()
                .filter(link -> link.source().clusterId().equals(clusterId))
                .map(link -> new BroughtItems(link.id().toString(), !link.ownsTopics(), link.broughtItems()))
                .toList();
    }

    private static DescribeUserScramCredentialsResult describe(
            Map<String, Map<String, String>> users, String user, int times, boolean withKeys) {
        DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(user);
        if (times > 1) {
            return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                    .setErrorMessage("user '" + user + "' appears twice in the request");
        }
        Map<String, String> proofs = users.getOrDefault(user, Map.of());
        if (proofs.isEmpty()) {
            return result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                    .setErrorMessage("there is no user '" + user + "'");
        }
        new TreeMap<>(proofs).forEach((mechanism, proof) -> {
            CredentialInfo info = new CredentialInfo()
                    .setMechanism(ScramMechanism.fromMechanismName(mechanism).type())
                    .setIterations(
                            ScramCredentialUtils.credentialFromString(proof).iterations());
            if (withKeys) {
                Tags.USERS_CREDENTIAL.put(info, proof);
            }
            result.credentialInfos().add(info);
        });
        return result;
    }
}
