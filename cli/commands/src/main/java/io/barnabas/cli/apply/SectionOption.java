package io.barnabas.cli.apply;

import io.barnabas.cli.apply.rules.Section;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option that restricts a command to some sections. */
final class SectionOption {

    @Option(
            names = "--only",
            paramLabel = "SECTION",
            split = ",",
            converter = Converter.class,
            description = "Process only these sections: nodes, topics, groups, client-metrics, acls, quotas, spaces,"
                    + " schema-registry, schemas.")
    private List<Section> only = new ArrayList<>();

    Set<Section> sections() {
        return only.isEmpty() ? EnumSet.allOf(Section.class) : EnumSet.copyOf(only);
    }

    /** Whether the user has named the sections. */
    boolean isGiven() {
        return !only.isEmpty();
    }

    /** Parses a section from a command line. */
    static final class Converter implements ITypeConverter<Section> {
        @Override
        public Section convert(String text) {
            return Section.named(text.strip())
                    .orElseThrow(() -> new TypeConversionException("'" + text
                            + "' is not a valid section; expected one of " + String.join(", ", Section.keys())));
        }
    }
}
