package io.barnabas.net.broker.api.security;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.Proposals;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.security.AclBindings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** DeleteAcls: deletes the access rules that match any of the filters, all in one step, and returns them. */
public final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequestData, DeleteAclsResponseData> {

    private final Broker broker;
    private final Proposals proposals;

    public DeleteAclsHandler(Broker broker) {
        this.broker = broker;
        this.proposals = new Proposals(broker);
    }

    @Override
    public CompletionStage<DeleteAclsResponseData> handle(RequestContext context, DeleteAclsRequestData request) {
        if (!RuledAccess.isOn(broker)) {
            return CompletableFuture.completedFuture(
                    failed(request, Errors.SECURITY_DISABLED, RuledAccess.NOT_APPLIED));
        }
        // Catches up first, to find rules that another node has just added.
        return proposals.catchUp().thenCompose(answer -> switch (answer) {
            case Proposals.Answer.Failed failed ->
                CompletableFuture.completedFuture(failed(request, failed.error(), failed.message()));
            case Proposals.Answer.Done done -> delete(request);
        });
    }

    private CompletableFuture<DeleteAclsResponseData> delete(DeleteAclsRequestData request) {
        List<AccessRule> rules = broker.image().security().rules().all().toList();
        Set<AccessRule> removed = new LinkedHashSet<>();
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        for (DeleteAclsFilter wanted : request.filters()) {
            AclBindingFilter filter = filter(wanted);
            DeleteAclsFilterResult result = new DeleteAclsFilterResult();
            response.filterResults().add(result);
            for (AccessRule rule : rules) {
                if (filter.matches(AclBindings.of(rule)) && removed.add(rule)) {
                    result.matchingAcls().add(DeleteAclsResponse.matchingAcl(AclBindings.of(rule), ApiError.NONE));
                }
            }
        }
        return removed.isEmpty()
                ? CompletableFuture.completedFuture(response)
                : proposals
                        .propose(new MetadataCommand.ChangeAccessRules(List.of(), List.copyOf(removed)))
                        .thenApply(answer -> answer instanceof Proposals.Answer.Failed failed
                                ? failed(request, failed.error(), failed.message())
                                : response);
    }

    private static AclBindingFilter filter(DeleteAclsFilter wanted) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(wanted.resourceTypeFilter()),
                        wanted.resourceNameFilter(),
                        PatternType.fromCode(wanted.patternTypeFilter())),
                new AccessControlEntryFilter(
                        wanted.principalFilter(),
                        wanted.hostFilter(),
                        AclOperation.fromCode(wanted.operation()),
                        AclPermissionType.fromCode(wanted.permissionType())));
    }

    private static DeleteAclsResponseData failed(DeleteAclsRequestData request, Errors error, String message) {
        return new DeleteAclsResponseData()
                .setFilterResults(request.filters().stream()
                        .map(filter -> new DeleteAclsFilterResult()
                                .setErrorCode(error.code())
                                .setErrorMessage(message))
                        .toList());
    }
}
