package io.barnabas.cli.link;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.link.LinkRequest;
import io.barnabas.net.admin.message.link.LinkStatus;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;

/** Finds the link of a mirror topic for the commands that describe topics. */
public final class MirrorTopics {

    private MirrorTopics() {}

    /** Returns the link's name; empty also when the user may not describe the cluster, or its release has no links. */
    public static Optional<String> linkOf(ClusterClient cluster, Admin admin, String topic) {
        LinkRequest<LinkStatus.Query> request = LinkRequest.of("", new LinkStatus.Query(topic));
        try {
            return new AdminApiClient(cluster, admin)
                    .ask(AdminApis.LINK_STATUS, request, Duration.ZERO).links().stream()
                            .map(LinkStatus::name)
                            .findFirst();
        } catch (CommandFailedException e) {
            return Optional.empty();
        }
    }
}
