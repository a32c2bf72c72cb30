package io.barnabas.cli.apply;

import io.barnabas.cli.apply.rules.ApplyPlan;
import io.barnabas.cli.apply.rules.Change;
import io.barnabas.cli.apply.rules.ConfigurationFile;
import io.barnabas.cli.apply.rules.Mistake;
import io.barnabas.cli.apply.rules.Stage;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Prints the changes and the mistakes of a file, as lines for people or as one JSON document. */
record PlanReport(String fileName, ConfigurationFile file, Output output, PrintWriter out, PrintWriter err) {

    /** The ways in which a run ends. */
    enum Result {
        /** The file has mistakes, and nothing was changed. */
        REFUSED,
        /** The cluster matched the file already. */
        UNCHANGED,
        /** There are differences, and nothing was changed. */
        PLANNED,
        APPLIED,
        /** Some changes may have been made. */
        FAILED
    }

    void mistakes(Set<Mistake> mistakes) {
        mistakes.forEach(
                mistake -> err.println(Controls.shown(fileName + ":" + mistake.line() + ": " + mistake.message())));
    }

    void plan(ApplyPlan plan) {
        if (output.isJson()) {
            return;
        }
        for (Change change : plan.changes()) {
            out.println(change);
            change.losses().forEach(loss -> out.println("    " + loss));
            if (change.stage() == Stage.PARTITIONS) {
                out.println("    Keys may map to different partitions afterwards.");
            }
        }
        if (!plan.prunable().isEmpty()) {
            out.println("These are not in the file, and --prune would delete them:");
            plan.prunable().forEach(change -> out.println("  " + change));
        }
        out.flush();
    }

    void document(Result result, ApplyPlan plan) {
        if (!output.isJson()) {
            return;
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("file", fileName);
        document.put("result", result.name().toLowerCase(Locale.ROOT));
        document.put("changes", plan.changes().stream().map(this::fields).toList());
        document.put("prunable", plan.prunable().stream().map(this::fields).toList());
        document.put("mistakes", plan.mistakes());
        Output.json(out, document);
    }

    private Map<String, @Nullable Object> fields(Change change) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("action", change.isRemoval() ? "remove" : change.before().isEmpty() ? "add" : "change");
        fields.put("section", change.resource().section().toString());
        fields.put("name", change.resource().name());
        fields.put("property", change.property());
        fields.put("before", change.before().orElse(null));
        fields.put("after", change.after().orElse(null));
        fields.put("line", change.isRemoval() ? null : file.line(change.resource(), change.property()));
        fields.put("losses", change.losses());
        return fields;
    }
}
