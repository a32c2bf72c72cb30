package io.barnabas.cli.access;

import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that describe an access rule, the same to add it and to remove it. */
final class RuleOptions {

    @Parameters(
            index = "0",
            paramLabel = "USER",
            converter = UserName.Converter.class,
            description = "The user's name, or '*' (in quotes) for all users.")
    private UserName user;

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
        return Rules.rule(user, operation, target, host, !deny);
    }
}
