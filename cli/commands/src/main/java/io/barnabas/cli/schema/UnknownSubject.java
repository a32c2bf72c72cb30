package io.barnabas.cli.schema;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Spelling;
import io.barnabas.net.schema.rules.Subject;
import java.io.PrintWriter;
import java.util.List;

/** The note for a subject without versions, which commands accept since it may be new, and which may be mistyped. */
final class UnknownSubject {

    private UnknownSubject() {}

    static void note(RegistryClient registry, String subject, PrintWriter err) {
        if (Subject.parse(subject).name().isEmpty()
                || registry.find(RegistryClient.subject(subject) + "/versions").isPresent()) {
            return;
        }
        List<String> subjects =
                registry.get("/subjects").valueStream().map(JsonNode::asText).toList();
        err.println(Controls.shown("there is no subject " + subject + " yet" + Spelling.suggestion(subject, subjects)));
    }
}
