package io.barnabas.cli.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.rules.Subject;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version of a subject, written {@code SUBJECT[:VERSION]}.
 *
 * @param version a number, or {@code latest}
 */
public record VersionRef(String subject, String version) {
    public static final String LATEST = "latest";

    /** The colon that ends a context, as in {@code :.test:7}, begins no version. */
    private static final Pattern WITH_VERSION = Pattern.compile("(?!:\\.[^:]*:[^:]*$)(.+):(\\d+|latest)");

    public static VersionRef parse(String text) {
        Matcher parts = WITH_VERSION.matcher(text);
        return parts.matches() ? new VersionRef(parts.group(1), parts.group(2)) : new VersionRef(text, LATEST);
    }

    /** Returns the version that a reference in a schema of {@code owner} names: without a context it is in the owner's. */
    public static VersionRef ofReference(JsonNode reference, String owner) {
        String name = reference.path("subject").asText();
        Subject subject = name.startsWith(":.")
                ? Subject.parse(name)
                : new Subject(Subject.parse(owner).context(), name);
        return new VersionRef(subject.toString(), reference.path("version").asText());
    }

    /** The path of this version in the registry's API. */
    public String path() {
        return RegistryClient.subject(subject) + "/versions/" + RegistryClient.encoded(version);
    }

    /** The path that finds a numbered version also when it is soft-deleted. */
    public String pathWithDeleted() {
        return path() + (version.equals(LATEST) ? "" : "?deleted=true");
    }

    @Override
    public String toString() {
        return subject + ":" + version;
    }
}
