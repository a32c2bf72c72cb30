package io.barnabas.cli.completion;

import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The kinds of names that an argument can take. The kind follows from the argument's label, as the help shows it. */
public enum NameKind {
    TOPIC,
    /** {@code TOPIC} or {@code TOPIC:P}. */
    PARTITION,
    GROUP,
    NODE,
    USER,
    SUBJECT,
    TRANSACTION,
    LINK,
    /** {@code topic:NAME}, {@code node:ID} and the other resources that have settings. */
    CONFIG_TARGET,
    /** {@code topic:NAME}, {@code group:NAME} and the other resources of access rules. */
    ACL_TARGET,
    /** {@code user:NAME}. */
    QUOTA_TARGET;

    /** Returns the kind of an argument; empty when it names nothing that exists in the command's cluster. */
    public static Optional<NameKind> of(CommandSpec command, ArgSpec argument) {
        String path = command.qualifiedName()
                .substring(command.root().name().length())
                .strip();
        // The topics of follow and restore are in another cluster and in a backup.
        if (command.findOption(Cursor.BOOTSTRAP_SERVER) == null || path.matches("follow|restore")) {
            return Optional.empty();
        }
        // So are those of a link.
        if (path.startsWith("link ")) {
            return argument.isPositional() && !path.equals("link create") ? Optional.of(LINK) : Optional.empty();
        }
        String place = argument instanceof OptionSpec option ? option.longestName() : path;
        return Optional.ofNullable(
                switch (argument.paramLabel()) {
                    case "TOPIC", "TABLE" -> TOPIC;
                    case "TOPIC[:P]" -> PARTITION;
                    case "GROUP" -> GROUP;
                    case "USER" -> USER;
                    case "SUBJECT" -> SUBJECT;
                    case "TRANSACTIONAL_ID" -> TRANSACTION;
                    case "WHO" -> QUOTA_TARGET;
                    case "TARGET" -> path.startsWith("config ") ? CONFIG_TARGET : ACL_TARGET;
                    case "NAME" -> {
                        if (place.matches("topic (?!create).*")) {
                            yield TOPIC;
                        }
                        yield place.matches("--user|user (?!add).*") ? USER : null;
                    }
                    case "N", "ID", "MORE" -> place.matches("--(node|lost|to)|(node|quorum) .*") ? NODE : null;
                    default -> null;
                });
    }
}
