package io.barnabas.cli.link;

import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.message.link.LinkChange;
import io.barnabas.net.admin.message.link.LinkView;
import io.barnabas.net.common.text.Words;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;

/** The sentences that several link commands print. */
final class LinkText {

    private LinkText() {}

    static String source(LinkView link) {
        return "cluster " + link.sourceClusterId() + " at " + String.join(",", link.addresses());
    }

    static String selection(LinkView link) {
        return link.selection().isEmpty() ? "all topics" : String.join(" ", link.selection());
    }

    /** Says what becomes of mirror topics that no link has any more. */
    static String released(List<String> topics) {
        return "This stops mirroring " + Words.count(topics.size(), "topic") + " (" + Words.some(topics)
                + "). Their records are kept, and they stay read-only until a link selects them again, or"
                + " 'barnabas config unset topic:NAME follows' makes them writable.";
    }

    /** Prints the warnings of a change and what the link mirrors, and with JSON output all of the change. */
    static void print(CommandLine command, Output output, LinkChange change) {
        change.warnings().forEach(warning -> command.getErr().println("warning: " + warning));
        PrintWriter messages = output.messages();
        if (!change.selected().isEmpty()) {
            messages.println("It mirrors " + Words.count(change.selected().size(), "topic") + " with "
                    + Words.count(change.partitions(), "partition") + ": " + Words.some(change.selected()));
        }
        if (output.isJson()) {
            Output.json(command.getOut(), ReportJson.fields(change));
        }
    }
}
