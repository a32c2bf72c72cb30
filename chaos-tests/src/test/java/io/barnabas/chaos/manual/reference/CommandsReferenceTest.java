package io.barnabas.chaos.manual.reference;

import static io.barnabas.chaos.manual.reference.Markdown.code;
import static io.barnabas.chaos.manual.reference.Markdown.prose;

import io.barnabas.cli.Barnabas;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the commands page from the help texts. */
class CommandsReferenceTest {

    /** An option that at least this many commands have, with the same description, is described once. */
    private static final int COMMON_FROM = 10;

    private record Argument(String name, String usage, String description) {

        List<String> row() {
            return List.of(code(usage), description);
        }
    }

    private final CommandSpec root = Barnabas.commandLine().getCommandSpec();
    private final List<CommandSpec> commands = below(root).toList();
    private final List<Argument> common = commonOptions(commands);

    @Test
    void theCommandsAreCurrent() throws IOException {
        Generated.checkPart(
                "commands.md",
                "commands",
                Markdown.table(List.of("Command", "Purpose"), children(root).map(CommandsReferenceTest::indexRow))
                        + "## Common options\n\n"
                        + Markdown.table(
                                List.of("Option", "Description"),
                                common.stream().map(Argument::row))
                        + commands.stream().map(this::section).collect(Collectors.joining()));
    }

    private static Stream<CommandSpec> children(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden());
    }

    private static Stream<CommandSpec> below(CommandSpec command) {
        return children(command).flatMap(child -> Stream.concat(Stream.of(child), below(child)));
    }

    private static List<Argument> commonOptions(List<CommandSpec> commands) {
        return commands.stream()
                .flatMap(CommandsReferenceTest::options)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .entrySet()
                .stream()
                .filter(uses -> uses.getValue() >= COMMON_FROM)
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(Argument::name).thenComparing(Argument::description))
                .toList();
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("barnabas ".length());
    }

    private static String link(CommandSpec command) {
        return "[" + code(name(command)) + "](#" + name(command).replace(' ', '-') + ")";
    }

    private static List<String> indexRow(CommandSpec command) {
        return List.of(link(command), text(command.usageMessage().description()[0]));
    }

    private String section(CommandSpec command) {
        String heading = (command.parent().parent() == null ? "## " : "### ") + name(command) + "\n\n";
        CommandSpec shortest = commands.stream()
                .filter(other -> isSame(other, command))
                .min(Comparator.comparing(other -> name(other).length()))
                .orElseThrow();
        if (!name(shortest).equals(name(command))) {
            return heading + "The same as " + link(shortest) + ".\n\n";
        }
        return heading
                + Stream.of(command.usageMessage().description())
                        .map(paragraph -> text(paragraph) + "\n\n")
                        .collect(Collectors.joining())
                + Markdown.table(
                        List.of("Command", "Purpose"), children(command).map(CommandsReferenceTest::indexRow))
                + arguments(command)
                + footer(command);
    }

    private static boolean isSame(CommandSpec one, CommandSpec other) {
        return one.name().equals(other.name())
                && one.userObject().getClass() == other.userObject().getClass()
                && one.usageMessage()
                        .description()[0]
                        .equals(other.usageMessage().description()[0]);
    }

    private String arguments(CommandSpec command) {
        Stream<Argument> positional = command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(parameter -> {
                    String label = label(parameter) + (parameter.isMultiValue() ? "..." : "");
                    boolean required = parameter.arity().min() > 0 && parameter.group() == null;
                    return new Argument(label, required ? label : "[" + label + "]", description(parameter));
                });
        Stream<Argument> own = options(command).filter(option -> !common.contains(option));
        String shared = Markdown.codes(options(command).filter(common::contains).map(Argument::name));
        return Markdown.table(
                        List.of("Argument", "Description"),
                        Stream.concat(positional, own).map(Argument::row))
                + requiredGroups(command)
                + (shared.isEmpty() ? "" : "[Common options](#common-options): " + shared + ".\n\n");
    }

    private static String requiredGroups(CommandSpec command) {
        return command.argGroups().stream()
                .filter(group -> group.multiplicity().min() > 0)
                .map(group -> Markdown.codes(Stream.concat(
                        group.allPositionalParametersNested().stream().map(CommandsReferenceTest::label),
                        group.allOptionsNested().stream().map(OptionSpec::longestName))))
                .map(names -> "One of these is required: " + names + ".\n\n")
                .collect(Collectors.joining());
    }

    /** Leaves out the options that every command has. */
    private static Stream<Argument> options(CommandSpec command) {
        return command.options().stream()
                .filter(option ->
                        !option.hidden() && !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .map(option -> new Argument(
                        option.longestName(),
                        usage(option),
                        (option.required() && option.group() == null ? "Required. " : "") + description(option)))
                .sorted(Comparator.comparing(Argument::name));
    }

    private static String usage(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (option.negatable()) {
            return names.replaceFirst("^--(no-)?", "--[no-]");
        }
        if (option.arity().max() == 0) {
            return names;
        }
        String value = option.arity().min() == 0 ? "[" + label(option) + "]" : label(option);
        if (!option.isMultiValue() || value.contains("...")) {
            return names + " " + value;
        }
        return names + " " + value + (option.splitRegex().equals(",") && !value.contains(",") ? "[,...]" : "...");
    }

    /** Converts the labels that picocli derives from field names, such as {@code <format>}, to upper case. */
    private static String label(ArgSpec argument) {
        String label = argument.paramLabel();
        return label.startsWith("<")
                ? label.replaceAll("[<>]", "").replaceAll("(?=[A-Z])", "_").toUpperCase(Locale.ROOT)
                : label;
    }

    private static String description(ArgSpec argument) {
        return prose(String.join(" ", argument.description()));
    }

    /** The description of a command is a format string. That of an argument is already formatted. */
    private static String text(String description) {
        return prose(description.formatted().replaceAll("\\s+", " ").strip());
    }

    /** Indented lines of a footer are examples, and the other lines are prose. */
    private static String footer(CommandSpec command) {
        StringBuilder text = new StringBuilder();
        boolean inExample = false;
        for (String line :
                String.join("\n", command.usageMessage().footer()).lines().toList()) {
            boolean isExample = line.startsWith("  ");
            if (isExample != inExample) {
                text.append(isExample ? "```sh\n" : "```\n\n");
                inExample = isExample;
            }
            if (isExample) {
                text.append(line.substring(2)).append('\n');
            } else if (!line.isBlank() && !line.matches("Examples?:")) {
                text.append(prose(line)).append("\n\n");
            }
        }
        return text + (inExample ? "```\n\n" : "");
    }
}
