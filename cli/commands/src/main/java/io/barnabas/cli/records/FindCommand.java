package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.From;
import io.barnabas.cli.shared.Sizes;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.Match;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the records of a topic that have a key or headers. */
@Command(
        name = "find",
        description = {
            "Search all partitions of a topic for committed records with a key or headers, and print them"
                    + " newest first.",
            "The exit code is 3 if the search is incomplete for any reason other than --limit."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas find orders customer-4711",
            "  barnabas find orders --header trace-id=7f3a --since -2h",
            "  barnabas find accounts 4711 --key-format long --limit 5 --output json"
        })
public final class FindCommand extends ClientCommand implements Callable<Integer> {

    @Mixin
    private Searching searching;

    @Mixin
    private Printing printing;

    @Mixin
    private Decoding decoding;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "KEY",
            description = "The key to look for, which must match exactly.")
    private @Nullable String key;

    @Option(
            names = "--header",
            paramLabel = "NAME=VALUE",
            converter = HeaderConverter.class,
            description = "Find only records with this header. May be repeated.")
    private List<Header> headers = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Find only records from this time or later, such as '2026-11-21 10:00' (UTC),"
                    + " yesterday, @EPOCH_MS or -10m.")
    private long sinceMs = Long.MIN_VALUE;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Find only records from this time or earlier.")
    private long untilMs = Long.MAX_VALUE;

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            description = "The maximum number of records to print (default: ${DEFAULT-VALUE}).")
    private int limit = FindRequest.DEFAULT_LIMIT;

    @Option(
            names = "--continue",
            paramLabel = "POSITIONS",
            description = "Continue an earlier search from the positions that it printed.")
    private @Nullable String cursor;

    @Override
    public Integer call() {
        FindRequest request = Searching.request(
                spec.commandLine(),
                () -> new FindRequest(
                        topic,
                        key,
                        searching.keyFormat(),
                        headers.stream()
                                .map(header -> new Match.Header(header.key(), header.value()))
                                .toList(),
                        sinceMs,
                        untilMs,
                        searching.options(limit, cursor)));
        Findings findings = new FindClient(cluster).find(request);
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        try (Decoder decoder = decoding.open(cluster, spec.commandLine())) {
            for (Match match : findings.records()) {
                if (match.cut()) {
                    err.println(Searching.tooLarge(topic, match));
                } else {
                    printing.print(out, Searching.record(topic, match), decoder);
                }
            }
        }
        out.flush();
        err.println("Found " + Counts.of(findings.records().size(), "record") + "; scanned "
                + Sizes.inWords(findings.scannedBytes())
                + (findings.skippedBytes() > 0 ? ", skipped about " + Sizes.inWords(findings.skippedBytes()) : "")
                + ".");
        Searching.printOmissions(err, findings);
        findings.cursor()
                .ifPresent(at -> err.println("More records may match; to continue the search, add: --continue " + at));
        return findings.mayLackNewer() || findings.records().stream().anyMatch(Match::cut)
                ? Searching.INCOMPLETE
                : ExitCode.OK;
    }

    /** Parses a time, or a duration before now, as milliseconds since 1970. */
    static final class TimeConverter implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return text.startsWith("-") && From.parse(text) instanceof From.Ago ago
                    ? System.currentTimeMillis() - ago.duration().toMillis()
                    : new From.TimeConverter().convert(text).epochMs();
        }
    }
}
