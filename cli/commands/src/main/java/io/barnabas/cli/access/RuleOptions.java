package io.barnabas.cli.access;

import io.barnabas.net.common.text.PrincipalText;
import java.util.Optional;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options that describe an access rule, the same to add it and to remove it. */
final class RuleOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "USER",
            description =
                    "The user's name, '*' (in quotes) for all users, or Group:NAME for the members of a group in their tokens.")
    private String user;

    @Parameters(
            index = "1",
            paramLabel = "OPERATION",
            converter = Rules.OperationConverter.class,
            description = "The operation: read, write, create, delete, alter, describe, describe-configs,"
                    + " alter-configs, ... or all.")
    private AclOperation operation;

    @Parameters(
            index = "2",
            paramLabel = "TARGET",
            converter = Target.Converter.class,
            description = "The resource: topic:NAME, group:NAME, transaction:ID, token:ID, user:NAME or cluster."
                    + " NAME* matches all names with that prefix.")
    private Target target;

    @Option(names = "--deny", description = "Deny the operation, even if other ACLs allow it.")
    private boolean deny;

    @Option(
            names = "--from",
            paramLabel = "ADDRESS",
            defaultValue = Rules.ANYWHERE,
            description = "Apply the ACL only to clients at this address or network, such as 10.0.0.0/8"
                    + " (default: any address).")
    private String host;

    AclBinding rule() {
        try {
            return Rules.rule(PrincipalText.principal(user), operation, target, host, !deny);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    /** Returns the rule with USER as a principal of another type, such as {@code Role:ops}, which other tools can store. */
    Optional<AclBinding> ruleOfOtherType() {
        return user.contains(":") && !user.startsWith(PrincipalText.USER)
                ? Optional.of(Rules.rule(user, operation, target, host, !deny))
                : Optional.empty();
    }
}
