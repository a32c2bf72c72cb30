package io.barnabas.cli.completion;

import io.barnabas.cli.completion.rules.TypedLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The argument that is being typed. Picocli's parser cannot find it: it converts values, opens files and stops at mistakes.
 *
 * @param prefix the part of the argument's value that is typed; of a list, the part of its last element
 * @param connection the options of the whole line that name the cluster, each as {@code --option=VALUE}
 */
record Cursor(NameKind kind, String prefix, List<String> connection) {

    static final String BOOTSTRAP_SERVER = "--bootstrap-server";
    private static final Set<String> CONNECTION =
            Set.of(BOOTSTRAP_SERVER, "--brokers", "--client-config", "--profile", "-X", "--schema-registry");

    /** Returns the argument at the cursor; empty when it takes no names. */
    static Optional<Cursor> find(CommandLine root, TypedLine line) {
        List<String> words = line.words();
        CommandSpec command = root.getCommandSpec();
        List<String> connection = new ArrayList<>();
        Optional<Cursor> cursor = Optional.empty();
        boolean takesOptions = true;
        int position = 0;
        for (int at = 1; at < words.size(); at++) {
            String word = words.get(at);
            CommandLine subcommand = command.subcommands().get(word);
            if (subcommand != null && at < line.index()) {
                command = subcommand.getCommandSpec();
            } else if (takesOptions && word.equals("--")) {
                takesOptions = false;
            } else if (takesOptions && word.startsWith("-")) {
                String name = word.split("=", 2)[0];
                OptionSpec option = command.optionsMap().get(name);
                boolean isAttached = word.contains("=");
                if (option == null || !(isAttached || takesNext(option, words, at))) {
                    continue;
                }
                int skipped = isAttached ? name.length() + 1 : 0;
                at += isAttached ? 0 : 1;
                if (at == line.index() && line.prefix().length() >= skipped) {
                    cursor = of(command, option, line.prefix().substring(skipped), connection);
                } else if (CONNECTION.contains(name)) {
                    connection.add(name + "=" + words.get(at).substring(skipped));
                }
            } else {
                if (at == line.index()) {
                    cursor = positional(command, position, line.prefix(), connection);
                }
                position++;
            }
        }
        return cursor;
    }

    private static boolean takesNext(OptionSpec option, List<String> words, int at) {
        return option.arity().max() > 0
                && at + 1 < words.size()
                && (option.arity().min() > 0 || !words.get(at + 1).startsWith("-"));
    }

    private static Optional<Cursor> positional(
            CommandSpec command, int position, String typed, List<String> connection) {
        return command.positionalParameters().stream()
                .filter(parameter -> parameter.index().contains(position))
                .findFirst()
                .flatMap(parameter -> of(command, parameter, typed, connection));
    }

    private static Optional<Cursor> of(CommandSpec command, ArgSpec argument, String typed, List<String> connection) {
        String prefix = argument.splitRegex().isEmpty() ? typed : typed.substring(typed.lastIndexOf(',') + 1);
        return NameKind.of(command, argument).map(kind -> new Cursor(kind, prefix, connection));
    }
}
