package io.barnabas.cli.shared;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The standard output or error of a command that has a cluster. It completes the {@link Advice} in all messages. */
public final class AdviceWriter extends PrintWriter {

    private static final String REGISTRY = "--schema-registry";

    /** The commands whose standard output is records, or other text that users wrote. */
    private static final Pattern PRINTS_DATA =
            Pattern.compile(".* (consume|tail|take|find|get|audit|events|export|dead-letters|schema diff"
                    + "|(acl|client|config|delayed|group|quota|schema|space|transaction|user) (list|describe))");

    /** The commands that repair a stopped node. The profile in use may be for another cluster, as in a rehearsal. */
    private static final Pattern REPAIRS_NODE = Pattern.compile(".* quorum (recover|rejoin)");

    private static final List<String> PLACEHOLDER = List.of(Advice.OTHER_CLUSTER.split(" "));

    private final PrintWriter target;
    private final UnaryOperator<String> completion;

    private AdviceWriter(PrintWriter target, UnaryOperator<String> completion) {
        super(target, true);
        this.target = target;
        this.completion = completion;
    }

    /** Replaces the streams of the command that is about to run. */
    public static void install(ParseResult parsed) {
        CommandLine command = parsed.asCommandLineList().getLast();
        List<String> typed = parsed.originalArgs().stream()
                .filter(argument -> argument.contains("barnabas "))
                .toList();
        String name = command.getCommandSpec().qualifiedName();
        Optional<ClusterClient> cluster = ClusterClient.of(command.getCommandSpec());
        if (cluster.isPresent() || REPAIRS_NODE.matcher(name).matches()) {
            // A message may quote an argument that looks like advice.
            UnaryOperator<String> completion = text -> typed.stream().anyMatch(text::contains)
                    ? text
                    : Advice.complete(
                            text,
                            advised -> cluster.map(own -> options(advised, own, command))
                                    .orElse(PLACEHOLDER));
            command.setErr(new AdviceWriter(verbatim(command.getErr()), completion));
            if (!PRINTS_DATA.matcher(name).matches()) {
                command.setOut(new AdviceWriter(verbatim(command.getOut()), completion));
            }
        }
    }

    private static List<String> options(String advised, ClusterClient cluster, CommandLine command) {
        List<String> options;
        try {
            options = new ArrayList<>(cluster.options().shownArguments());
        } catch (CommandFailedException e) {
            // The options select no cluster. The message that is being printed must not be lost over that.
            return PLACEHOLDER;
        }
        String registry = command.getParseResult().matchedOptionValue(REGISTRY, "");
        if (!registry.isEmpty() && Set.of("schema", "produce", "tail").contains(advised)) {
            options.addAll(List.of(REGISTRY, ClientSetting.withoutLogins(registry)));
        }
        return options;
    }

    /** Returns the stream beneath, which changes nothing. */
    static PrintWriter verbatim(PrintWriter out) {
        return out instanceof AdviceWriter advising ? advising.target : out;
    }

    @Override
    public void write(String text) {
        super.write(completion.apply(text));
    }

    /** A formatter would write a command in pieces. */
    @Override
    public PrintWriter format(Locale locale, String format, Object... arguments) {
        write(String.format(locale, format, arguments));
        flush();
        return this;
    }
}
