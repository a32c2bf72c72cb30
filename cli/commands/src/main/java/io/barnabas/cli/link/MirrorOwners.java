package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkView;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;

/** Finds the links that own mirror topics. */
public final class MirrorOwners {

    private MirrorOwners() {}

    /** Returns the link of each mirror topic, by the topic's name; none if this user or this cluster gives no answer. */
    public static Map<String, LinkView> ifKnown(ClusterClient cluster, Admin admin) {
        AdminApiClient client = new AdminApiClient(cluster, admin);
        Map<String, LinkView> owners = new TreeMap<>();
        try {
            for (LinkView link : client.ask(AdminApis.LINK_LIST, LinkRequest.of(""), Duration.ZERO)
                    .links()) {
                if (!link.state().equals(LinkView.FAILED_OVER)) {
                    client.ask(AdminApis.LINK_DESCRIBE, LinkRequest.of(link.name()), Duration.ZERO)
                            .topics()
                            .forEach(topic -> owners.put(topic.name(), link));
                }
            }
        } catch (CommandFailedException _) {
            // The nodes protect mirror topics anyway; the caller only wants a better message.
        }
        return owners;
    }
}
