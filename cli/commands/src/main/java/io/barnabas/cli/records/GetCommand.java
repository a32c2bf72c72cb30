package io.barnabas.cli.records;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.Match;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the latest value of a key. */
@Command(
        name = "get",
        description = {
            "Print the latest committed value of a key.",
            "The latest record is chosen by offset within a partition, and by timestamp across partitions."
                    + " The exit code is 1 if the key has no record or its latest record is a tombstone, and 3 if"
                    + " the search fails or is incomplete."
        },
        // The usual exit code of a failure would tell a script that the key has no value.
        exitCodeOnExecutionException = Searching.INCOMPLETE,
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas get accounts 4711",
            "  barnabas get accounts 4711 --key-format long --decode --output json"
        })
public final class GetCommand extends ClientCommand implements Callable<Integer> {

    private static final int NO_VALUE = 1;

    @Mixin
    private Searching searching;

    @Mixin
    private Printing printing;

    @Mixin
    private Decoding decoding;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Parameters(index = "1", paramLabel = "KEY", description = "The key to look for, which must match exactly.")
    private String key;

    @Override
    public Integer call() {
        FindRequest request = Searching.request(
                spec.commandLine(),
                () -> new FindRequest(topic, key, searching.keyFormat(), searching.options(1, null)));
        return print(new FindClient(cluster).find(request));
    }

    private int print(Findings findings) {
        PrintWriter err = spec.commandLine().getErr();
        Searching.printOmissions(err, findings);
        if (findings.mayLackNewer()) {
            err.println("No value is printed, because a newer one may exist.");
            return Searching.INCOMPLETE;
        } else if (findings.records().isEmpty()) {
            err.println("Topic '" + topic + "' has no record with this key.");
            return NO_VALUE;
        }
        Match latest = findings.records().getFirst();
        if (findings.matchedPartitions().size() > 1) {
            err.println("The key is in " + Words.partitions(findings.matchedPartitions()) + "; partition "
                    + latest.partition() + " has the latest timestamp.");
        }
        if (latest.value() == null) {
            err.println("The key was deleted by the tombstone at " + latest.partition() + ":" + latest.offset() + ".");
            return NO_VALUE;
        } else if (latest.cut()) {
            err.println(Searching.tooLarge(topic, latest));
            return Searching.INCOMPLETE;
        }
        try (Decoder decoder = decoding.open(cluster, spec.commandLine())) {
            printing.printValue(spec.commandLine().getOut(), Searching.record(topic, latest), decoder);
        }
        spec.commandLine().getOut().flush();
        return ExitCode.OK;
    }
}
