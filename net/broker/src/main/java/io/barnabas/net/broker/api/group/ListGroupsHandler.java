package io.barnabas.net.broker.api.group;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.group.GroupSummary;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;

/** ListGroups: returns the groups that this node coordinates; clients ask every node. */
public final class ListGroupsHandler implements ApiHandler<ListGroupsRequestData, ListGroupsResponseData> {

    private final Broker broker;

    public ListGroupsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<ListGroupsResponseData> handle(RequestContext context, ListGroupsRequestData request) {
        Set<String> states = anyCase(request.statesFilter());
        Set<String> types = anyCase(request.typesFilter());
        Access access = context.access().quietly();
        boolean all = access.allowsCluster(Operation.DESCRIBE);
        return broker.groups()
                .listForClient()
                .thenApply(listing -> new ListGroupsResponseData()
                        .setErrorCode((listing.isComplete() ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS).code())
                        .setGroups(listing.groups().stream()
                                .filter(group -> matches(states, group.state()))
                                .filter(group -> matches(types, type(group)))
                                .filter(group -> all || access.allowsGroup(Operation.DESCRIBE, group.group()))
                                .map(ListGroupsHandler::listed)
                                .toList()));
    }

    /** Whether a filter contains the name, in upper or lower case; an empty filter matches all names. */
    private static boolean matches(Set<String> wanted, String name) {
        return wanted.isEmpty() || wanted.contains(name);
    }

    private static Set<String> anyCase(List<String> names) {
        Set<String> set = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        set.addAll(names);
        return set;
    }

    private static String type(GroupSummary group) {
        return switch (group.type()) {
            case CLASSIC -> "classic";
            case CONSUMER -> "consumer";
            case SHARE -> "share";
            case STREAMS -> "streams";
        };
    }

    private static ListedGroup listed(GroupSummary group) {
        return new ListedGroup()
                .setGroupId(group.group())
                .setProtocolType(group.protocolType())
                .setGroupState(group.state())
                .setGroupType(type(group));
    }
}
