package io.barnabas.cli.access;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Output;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Sets quotas. */
@Command(
        name = "set",
        description = {
            "Set quotas that limit what clients may use on each node.",
            "A client that exceeds its quota gets its response and is then throttled. The most specific"
                    + " quota applies: for example, the quota for a user and client id takes precedence over the"
                    + " quota for the user."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas quota set user:anna produce=1MB consume=5MB",
            "  barnabas quota set 'client:*' request=50"
        })
final class QuotaSetCommand extends ClientCommand implements Runnable {

    @Parameters(
            index = "0",
            paramLabel = "WHO",
            converter = Payer.Converter.class,
            description = "The quota entity: user:NAME, client:ID, user:NAME,client:ID or address:IP. Use * as"
                    + " the name to set the default.")
    private Payer payer;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "LIMIT=VALUE", description = Limits.HELP)
    private Map<String, String> limits;

    @Override
    public void run() {
        payer.validationErrorAsNew().ifPresent(reason -> {
            throw new ParameterException(spec.commandLine(), reason);
        });
        if (limits.keySet().stream().map(Limits::shown).distinct().count() < limits.size()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "a limit is given twice, under its short name and its Kafka name; give it once");
        }
        Map<String, Double> values = new LinkedHashMap<>();
        limits.forEach((limit, value) -> values.put(limit, value(limit, value)));
        Limits.apply(
                cluster,
                payer,
                values.entrySet().stream()
                        .map(limit -> Limits.change(limit.getKey(), limit.getValue()))
                        .toList());
        values.forEach((limit, value) ->
                spec.commandLine().getOut().println(payer + ": " + limit + "=" + Output.shown(value)));
    }

    private double value(String limit, String text) {
        try {
            return Limits.value(limit, text);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), limit + ": " + e.getMessage(), e);
        }
    }
}
