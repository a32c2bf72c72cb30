package io.barnabas.cli.shared;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the rows of a command, as a table for people or as JSON for programs. */
public final class Output {

    /** The forms of output. */
    public enum Format {
        TABLE,
        JSON;

        /** The format as it is typed, for help and completion. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final String OPTION = "--output";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = OPTION,
            defaultValue = "table",
            description = "The output format: table or json (default: ${DEFAULT-VALUE}).")
    private Format format;

    public Format format() {
        return format;
    }

    public boolean isJson() {
        return format == Format.JSON;
    }

    /** Returns the stream for sentences and progress: the standard output, or the standard error beside JSON. */
    public PrintWriter messages() {
        return messages(command);
    }

    static PrintWriter messages(CommandSpec command) {
        OptionSpec option = command.findOption(OPTION);
        return option != null && option.getValue() == Format.JSON
                ? command.commandLine().getErr()
                : command.commandLine().getOut();
    }

    /** Prints rows; the keys of the first one are the columns. In JSON every row is an object. */
    public void rows(PrintWriter out, List<Map<String, Object>> rows) {
        if (format == Format.JSON) {
            json(out, rows);
        } else if (rows.isEmpty()) {
            out.println("(none)");
        } else {
            table(out, rows);
        }
    }

    /** Prints one object: a line per field in a table, or one JSON object. */
    public void one(PrintWriter out, Map<String, Object> fields) {
        if (format == Format.JSON) {
            json(out, fields);
            return;
        }
        int width = fields.keySet().stream()
                .map(Controls::line)
                .mapToInt(String::length)
                .max()
                .orElse(0);
        fields.forEach((name, value) -> out.println(pad(Controls.line(name), width) + "  " + shown(value)));
    }

    /** Prints one JSON document of maps, lists, records and Jackson's nodes. */
    public static void json(PrintWriter out, Object document) {
        write(out, Json.MAPPER.writerWithDefaultPrettyPrinter(), document);
    }

    /** Prints one element of a stream as a line of JSON. */
    public static void jsonLine(PrintWriter out, Object element) {
        write(out, Json.MAPPER.writer(), element);
    }

    /** JSON is UTF-8 in every locale. */
    private static void write(PrintWriter out, ObjectWriter writer, Object value) {
        try {
            String text = Controls.escapedInJson(writer.writeValueAsString(value)) + System.lineSeparator();
            StandardOutput.write(out, text.getBytes(StandardCharsets.UTF_8));
            out.flush();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Loads Jackson only when JSON is printed. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }

    private static void table(PrintWriter out, List<Map<String, Object>> rows) {
        List<String> columns = List.copyOf(rows.getFirst().keySet());
        List<List<String>> lines = new ArrayList<>();
        lines.add(columns.stream().map(Output::title).toList());
        for (Map<String, Object> row : rows) {
            lines.add(columns.stream().map(column -> shown(row.get(column))).toList());
        }
        int[] widths = new int[columns.size()];
        for (List<String> line : lines) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], line.get(i).length());
            }
        }
        for (List<String> line : lines) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < widths.length; i++) {
                cells.add(pad(line.get(i), widths[i]));
            }
            out.println(cells.stream().collect(Collectors.joining("  ")).stripTrailing());
        }
    }

    /** {@code inSync} becomes {@code IN SYNC}. */
    private static String title(String column) {
        return column.replaceAll("([a-z])([A-Z])", "$1 $2").toUpperCase(Locale.ROOT);
    }

    /** Returns a value as text for people. Numbers have no exponent. */
    public static String shown(@Nullable Object value) {
        if (value instanceof Double number && Double.isFinite(number)) {
            return BigDecimal.valueOf(number).toPlainString();
        }
        return value == null ? "-" : Controls.line(value.toString());
    }

    private static String pad(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
