package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.Schedules;
import io.barnabas.net.common.security.AccessQuestion;
import io.barnabas.net.common.text.HostText;
import io.barnabas.net.common.text.PrincipalText;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows the access rule that allows or denies a user an operation, or the rule that is missing. */
@Command(
        name = "explain",
        description = "Show whether a user may perform an operation, and which ACL decides or is missing.",
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas access explain orders-service write orders",
            "  barnabas access explain orders-service read group:billing-1"
        })
final class AccessExplainCommand extends ClientCommand implements Runnable {

    @Mixin
    private Output output;

    @Parameters(
            index = "0",
            paramLabel = "USER",
            converter = UserName.Converter.class,
            description = "The user's name.")
    private UserName user;

    @Parameters(
            index = "1",
            paramLabel = "OPERATION",
            converter = Rules.OperationConverter.class,
            description = "The operation, such as read or write.")
    private AclOperation operation;

    @Parameters(
            index = "2",
            paramLabel = "TARGET",
            converter = Target.Converter.class,
            description = "The resource: a topic's name, group:NAME, transaction:ID or cluster.")
    private Target target;

    @Option(names = "--from", paramLabel = "ADDRESS", description = "The client's address (default: any).")
    private @Nullable String host;

    /** The target whose rules decide. */
    private String governing = "";

    /** The ACLs for groups that concern the target. The cluster does not know their members. */
    private List<String> ofGroups = List.of();

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        boolean isSuperUser = isSuperUser();
        Optional<AccessQuestion.Answer> answer = isSuperUser ? Optional.empty() : Optional.of(ask());
        boolean allowed = answer.map(AccessQuestion.Answer::allowed).orElse(true);
        Optional<String> rule = answer.flatMap(AccessQuestion.Answer::rule).map(Object::toString);
        String action = Rules.show(operation) + " " + target;
        String what = user + (allowed ? " may " : " may not ") + action;
        if (output.isJson()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("user", user.login());
            fields.put("operation", Rules.show(operation));
            fields.put("target", target.toString());
            fields.put("allowed", allowed);
            fields.put("superUser", isSuperUser);
            fields.put("rule", rule.orElse(null));
            output.one(out, fields);
        } else if (isSuperUser) {
            out.println(what + ": this user is in super.users, so no ACL can deny it");
        } else if (rule.isPresent()) {
            out.println(what + ": " + rule.get());
        } else {
            out.println(what + ": no ACL allows it. To allow it, run:");
            out.println("  barnabas acl add " + Program.quoted(user) + " " + Rules.show(operation) + " "
                    + Program.quoted(governing));
        }
        if (!isSuperUser && !ofGroups.isEmpty()) {
            output.messages()
                    .println(
                            "This answer ignores the groups in the user's token. These ACLs for groups may also apply: "
                                    + Words.some(ofGroups));
        }
    }

    private AccessQuestion.Answer ask() {
        ResourcePattern pattern = target.pattern();
        try (Admin admin = cluster.admin()) {
            // The rules of its target hold for a schedule topic.
            String name = pattern.resourceType() == ResourceType.TOPIC
                    ? new Schedules(cluster, admin).targetOf(pattern.name()).orElse(pattern.name())
                    : pattern.name();
            governing = name.equals(pattern.name()) ? target.toString() : "topic:" + name;
            AclBindingFilter about = new AclBindingFilter(
                    new ResourcePatternFilter(pattern.resourceType(), name, PatternType.MATCH),
                    AccessControlEntryFilter.ANY);
            Collection<AclBinding> rules = cluster.get(admin.describeAcls(about).values());
            ofGroups = rules.stream()
                    .filter(rule -> rule.entry().principal().startsWith(PrincipalText.GROUP))
                    .map(Rules::show)
                    .sorted()
                    .toList();
            return new AccessQuestion(user.principal(), address(), operation, pattern.resourceType(), name)
                    .judge(rules);
        }
    }

    private Optional<InetAddress> address() {
        try {
            return Optional.ofNullable(host)
                    .filter(text -> !text.equals(Rules.ANYWHERE))
                    .map(HostText::address);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--from: " + e.getMessage(), e);
        }
    }

    private boolean isSuperUser() {
        try (Admin admin = cluster.admin()) {
            return Rules.isAmong(cluster.nodeSetting(admin, "super.users"), user);
        }
    }
}
