package io.barnabas.cli.shared;

import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses a command line that gives one key two values in a {@code KEY=VALUE} option, of which picocli would keep the last. */
public final class RepeatedKeys {

    private RepeatedKeys() {}

    /**
     * Checks the options of a command and of its subcommands.
     *
     * @throws ParameterException that names the key, and not its values, which may be secret
     */
    public static void refuse(ParseResult parsed) {
        for (ParseResult command = parsed; command != null; command = command.subcommand()) {
            for (ArgSpec argument : command.matchedArgs()) {
                if (argument.typeInfo().isMap()) {
                    refuse(command, argument);
                }
            }
        }
    }

    private static void refuse(ParseResult command, ArgSpec argument) {
        Map<String, String> values = new HashMap<>();
        for (String pair : argument.originalStringValues()) {
            String[] parts = pair.split("=", 2);
            String earlier = values.put(parts[0].strip(), parts[parts.length - 1]);
            if (earlier != null && !earlier.equals(parts[parts.length - 1])) {
                throw new ParameterException(
                        command.commandSpec().commandLine(),
                        "'" + parts[0].strip() + "' is given twice with different values; give it once");
            }
        }
    }
}
