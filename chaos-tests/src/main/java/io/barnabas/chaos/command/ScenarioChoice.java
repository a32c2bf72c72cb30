package io.barnabas.chaos.command;

import io.barnabas.chaos.rules.plan.Scenario;
import io.barnabas.chaos.rules.plan.Scenarios;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The scenarios that the user has selected.
 *
 * @param text the value on the command line
 * @param named those that were selected by their names, and not only by {@code all}
 */
record ScenarioChoice(String text, List<Scenario> scenarios, List<Scenario> named) {

    private static final String ALL = "all";

    /** Reads a comma-separated list of names, in which {@code all} stands for all scenarios but the long ones. */
    static final class Converter implements ITypeConverter<ScenarioChoice> {
        @Override
        public ScenarioChoice convert(String text) {
            if (text.equals(EverythingScenario.NAME)) {
                return new ScenarioChoice(text, List.of(), List.of());
            }
            List<String> names =
                    Stream.of(text.split(",", -1)).map(String::strip).toList();
            if (names.contains(EverythingScenario.NAME)) {
                throw new TypeConversionException("'everything' cannot be combined with other scenarios");
            }
            List<Scenario> named = names.stream()
                    .filter(name -> !name.equals(ALL))
                    .map(name -> Scenarios.named(name)
                            .orElseThrow(() -> new TypeConversionException(
                                    "there is no scenario '" + name + "'; 'barnabas chaos list' lists the scenarios")))
                    .toList();
            List<Scenario> scenarios = names.contains(ALL)
                    ? Stream.concat(Scenarios.withoutLongOnes().stream(), named.stream())
                            .distinct()
                            .toList()
                    : named;
            return new ScenarioChoice(text, scenarios, named);
        }
    }
}
