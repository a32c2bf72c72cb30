package io.barnabas.cli.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.report.Numbers;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Reports a measurement, on the screen and in files. */
final class BenchReport {

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    @Mixin
    private Output output;

    @Option(
            names = "--json",
            paramLabel = "FILE",
            converter = Writable.class,
            description = "Also write all measurements to this file as JSON.")
    private Optional<Path> json = Optional.empty();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            converter = Writable.class,
            description = "Also write a self-contained HTML page with tables and charts to this file.")
    private Optional<Path> html = Optional.empty();

    /** Refuses a file that cannot be written, before a measurement would be lost. */
    static final class Writable implements ITypeConverter<Path> {

        @Override
        public Path convert(String text) {
            Path file = Path.of(text);
            Path directory = file.toAbsolutePath().getParent();
            if (directory == null || Files.isDirectory(file)) {
                throw new TypeConversionException(text + " is a directory");
            }
            if (!Files.isDirectory(directory)) {
                throw new TypeConversionException("there is no directory " + directory);
            }
            if (!Files.isWritable(Files.exists(file) ? file : directory)) {
                throw new TypeConversionException("you may not write " + text);
            }
            return file;
        }
    }

    void tell(PrintWriter out, Measurement measurement) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Figure figure : measurement.figures()) {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("figure", figure.name());
            row.put("value", output.format() == Output.Format.JSON ? figure.value() : Numbers.text(figure.value()));
            row.put("unit", figure.unit());
            rows.add(row);
        }
        tell(out, rows, measurement, MeasurementPage.of(measurement));
    }

    /** Prints rows, and writes the whole result and the page into files when the options name them. */
    void tell(PrintWriter out, List<Map<String, Object>> rows, Object whole, String page) {
        output.rows(out, rows);
        out.flush();
        write(whole, page);
    }

    /** Writes only the files, in place of those from before. */
    void write(Object whole, String page) {
        try {
            if (json.isPresent()) {
                Files.writeString(json.get(), JSON.writeValueAsString(whole) + "\n", StandardCharsets.UTF_8);
            }
            if (html.isPresent()) {
                Files.writeString(html.get(), page, StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new CommandFailedException("cannot write the report: " + Failures.line(e), e);
        }
    }
}
