package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists users. */
@Command(
        name = "list",
        description = "List the users who have a password.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas user list --output json"})
final class UserListCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Override
    public void run() {
        List<Map<String, Object>> rows = new ArrayList<>();
        try (Admin admin = cluster.admin()) {
            Map<String, UserScramCredentialsDescription> users = new TreeMap<>(
                    cluster.get(admin.describeUserScramCredentials().all()));
            Map<String, Long> rules = cluster
                    .get(admin.describeAcls(Rules.of(Optional.empty())).values())
                    .stream()
                    .map(AclBinding::entry)
                    .collect(Collectors.groupingBy(AccessControlEntry::principal, Collectors.counting()));
            users.forEach((name, user) -> {
                Map<String, Object> row = new LinkedHashMap<>();
                row.put("user", name);
                row.put(
                        "logs in by",
                        user.credentialInfos().stream()
                                .map(credential -> credential.mechanism().mechanismName())
                                .sorted()
                                .collect(Collectors.joining(", ")));
                row.put("rules", rules.getOrDefault(new UserName(name).principal(), 0L));
                rows.add(row);
            });
        }
        output.rows(spec.commandLine().getOut(), rows);
    }
}
