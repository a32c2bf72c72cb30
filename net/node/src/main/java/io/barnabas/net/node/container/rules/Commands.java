package io.barnabas.net.node.container.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables of wurstmeister/kafka with a command that prints a value. Each command runs at most once. */
final class Commands {

    static final String HOSTNAME = "HOSTNAME_COMMAND";
    static final String BROKER_ID = "BROKER_ID_COMMAND";
    static final String RACK = "RACK_COMMAND";
    static final List<String> NAMES = List.of(HOSTNAME, "PORT_COMMAND", BROKER_ID, RACK);

    private static final Pattern PLACEHOLDER = Pattern.compile("_\\{([A-Z_]+_COMMAND)}");
    private static final String ADVICE =
            "; the image does not include docker, curl, wget, route or ip: set the value directly, or"
                    + " use another command";

    private final Environment environment;
    private final Map<String, String> outputs = new HashMap<>();

    Commands(Environment environment) {
        this.environment = environment;
    }

    boolean isSet(String name) {
        return !environment.variable(name).isEmpty();
    }

    /** Returns the one word that the command in this variable prints. */
    String output(String name) {
        return outputs.computeIfAbsent(name, this::run);
    }

    private String run(String name) {
        Container.CommandResult result;
        try {
            result = environment.container().run(environment.variable(name));
        } catch (IOException e) {
            throw new RefusalException(name + " cannot be run: " + e.getMessage());
        }
        if (result.exitCode() != 0) {
            throw new RefusalException(name + " failed with exit code " + result.exitCode() + ADVICE);
        }
        String output = result.output().strip();
        if (output.isEmpty()) {
            throw new RefusalException(name + " printed nothing" + ADVICE);
        }
        if (output.chars().anyMatch(Character::isWhitespace)) {
            throw new RefusalException(
                    name + " printed several words, '" + output.replace('\n', ' ') + "'; expected a single word");
        }
        return output;
    }

    /** Returns the value of a variable, with each placeholder replaced by the output of its command. */
    String valueOf(String variable) {
        Matcher placeholder = PLACEHOLDER.matcher(environment.variable(variable));
        StringBuilder filled = new StringBuilder();
        while (placeholder.find()) {
            String name = placeholder.group(1);
            if (!NAMES.contains(name)) {
                throw new RefusalException(variable + " contains " + placeholder.group()
                        + ", which is not a valid placeholder; expected _{HOSTNAME_COMMAND} or _{PORT_COMMAND}");
            }
            if (!isSet(name)) {
                throw new RefusalException(variable + " contains " + placeholder.group() + ", but " + name
                        + " is not set: set it, or replace the placeholder with the value");
            }
            placeholder.appendReplacement(filled, Matcher.quoteReplacement(output(name)));
        }
        return placeholder.appendTail(filled).toString();
    }

    /** The variables whose commands were not needed. */
    List<String> notRun() {
        List<String> names = new ArrayList<>();
        for (String name : NAMES) {
            if (isSet(name) && !outputs.containsKey(name)) {
                names.add(name);
            }
        }
        return names;
    }
}
