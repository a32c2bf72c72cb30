package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.security.AclBindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateAclsRequest;

/** CreateAcls: adds access rules. All valid rules of a request are added in one step. */
public final class CreateAclsHandler implements ApiHandler<CreateAclsRequestData, CreateAclsResponseData> {

    private final Broker broker;
    private final Proposals proposals;

    public CreateAclsHandler(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
    }

    @Override
    public CompletionStage<CreateAclsResponseData> handle(RequestContext context, CreateAclsRequestData request) {
        List<AclCreationResult> results = new ArrayList<>();
        List<AccessRule> added = new ArrayList<>();
        boolean applied = RuledAccess.isOn(broker);
        for (CreateAclsRequestData.AclCreation creation : request.creations()) {
            AclBinding binding = CreateAclsRequest.aclBinding(creation);
            Optional<String> validationError = AclBindings.validationError(binding);
            AclCreationResult result = new AclCreationResult();
            results.add(result);
            if (!applied) {
                fail(result, Errors.SECURITY_DISABLED, RuledAccess.NOT_APPLIED);
            } else if (validationError.isPresent()) {
                fail(result, Errors.INVALID_REQUEST, validationError.get());
            } else {
                added.add(AclBindings.toRule(binding));
            }
        }
        CreateAclsResponseData response = new CreateAclsResponseData().setResults(results);
        if (added.isEmpty()) {
            return CompletableFuture.completedFuture(response);
        }
        return proposals
                .propose(new MetadataCommand.ChangeAccessRules(added, List.of()))
                .thenApply(answer -> {
                    if (answer instanceof Proposals.Answer.Failed failed) {
                        results.stream()
                                .filter(result -> result.errorCode() == Errors.NONE.code())
                                .forEach(result -> fail(result, failed.error(), failed.message()));
                    }
                    return response;
                });
    }

    private static void fail(AclCreationResult result, Errors error, String message) {
        result.setErrorCode(error.code()).setErrorMessage(message);
    }
}
