package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Spelling;
import io.barnabas.net.schema.rules.Subject;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.Optional;

/** The note for a subject without versions, which commands accept since it may be new, and which may be mistyped. */
final class UnknownSubject {
    private static final int MAX_DISTANCE = 3;

    private UnknownSubject() {}

    static void note(RegistryClient registry, String subject, PrintWriter err) {
        if (Subject.parse(subject).name().isEmpty()
                || registry.find(RegistryClient.subject(subject) + "/versions").isPresent()) {
            return;
        }
        Optional<String> similar = registry.get("/subjects")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> Spelling.distance(name, subject) <= MAX_DISTANCE)
                .min(Comparator.comparing(name -> Spelling.distance(name, subject)));
        err.println(Controls.shown("there is no subject " + subject + " yet"
                + similar.map(name -> "; did you mean " + name + "?").orElse("")));
    }
}
