package io.barnabas.cli.shared;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lets the value of a long option begin with a dash. Without this, picocli takes the value of {@code --group -gold} for the
 * short option {@code -g}, and so each new short option would reject command lines that have worked before.
 */
public final class DashedValues implements IParameterPreprocessor {

    /** Applies the rule to all commands below this one. */
    public static void acceptIn(CommandLine command) {
        command.getCommandSpec().preprocessor(new DashedValues());
        command.getSubcommands().values().forEach(DashedValues::acceptIn);
    }

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface has a Stack
    public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec none, Map<String, Object> info) {
        // The next word is on top.
        for (int at = words.size() - 1; at >= 0; at--) {
            String[] parts = words.get(at).split("=", 2);
            OptionSpec option = parts[0].startsWith("--") ? command.optionsMap().get(parts[0]) : null;
            String value = parts.length == 2 ? parts[1] : at > 0 ? words.get(at - 1) : "";
            if (option != null
                    && option.arity().min() > 0
                    && value.matches("(?s)-[^-hV].*")
                    && command.posixOptionsMap().containsKey(value.charAt(1))) {
                command.parser().allowOptionsAsOptionParameters(true);
            }
        }
        return false;
    }
}
