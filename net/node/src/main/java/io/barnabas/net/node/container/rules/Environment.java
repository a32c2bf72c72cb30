package io.barnabas.net.node.container.rules;

import io.barnabas.net.common.text.UserText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The container's variables and files as all steps read them, and the warnings of these steps. */
final class Environment {

    private final Map<String, String> variables;
    private final Container container;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> filesRead = new ArrayList<>();

    Environment(Map<String, String> variables, Container container) {
        this.variables = Collections.unmodifiableMap(new TreeMap<>(variables));
        this.container = container;
    }

    Container container() {
        return container;
    }

    /** All variables, sorted by name. */
    Map<String, String> variables() {
        return variables;
    }

    /** Returns the value of a variable; empty when it is not set. */
    String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    /** Returns the value of a variable, or the default when it is empty or not set. */
    String variable(String name, String fallback) {
        return variable(name).isEmpty() ? fallback : variable(name);
    }

    /** The directory of the distribution. */
    String home() {
        return variable("BARNABAS_HOME", "/opt/barnabas");
    }

    /** The image's own volume. */
    String data() {
        return variable("BARNABAS_DATA", "/var/lib/barnabas");
    }

    /** Returns a fixed path of the image; tests and the training of the AOT cache have these paths in a directory. */
    String inImage(String path) {
        return variable("BARNABAS_ROOT") + path;
    }

    /** The file that exists after the container's first start. It is in no volume. */
    String startedMarker() {
        return inImage("/run/barnabas/formatted");
    }

    /** The directory where Bitnami's image looks for mounted settings and certificates. */
    String bitnamiConfig() {
        return inImage(variable("KAFKA_MOUNTED_CONF_DIR", "/bitnami/kafka/config"));
    }

    /** The options that the start script gave the JVM. */
    String jvmOptions() {
        return variable("BARNABAS_JAVA_OPTS");
    }

    /**
     * Reads a text file, without a byte-order mark and the line breaks at its end.
     *
     * @param namedBy the variable that names the file, for the refusal
     */
    String readText(String file, String namedBy) {
        return text(file, read(file, namedBy));
    }

    byte[] read(String file, String namedBy) {
        if (container.kind(file) != Container.Kind.FILE) {
            throw unreadable(file, namedBy);
        }
        try {
            filesRead.add(file);
            return container.read(file);
        } catch (IOException e) {
            throw unreadable(file, namedBy);
        }
    }

    static String text(String file, byte[] bytes) {
        String text;
        try {
            text = UserText.decodeProperties(bytes);
        } catch (IOException e) {
            throw new RefusalException(file + " cannot be read as text: save it as UTF-8");
        }
        int end = text.length();
        while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
            end--;
        }
        return text.substring(0, end);
    }

    private RefusalException unreadable(String file, String namedBy) {
        return new RefusalException(namedBy + " refers to " + file + ", which user " + container.user()
                + " cannot read: mount the file there and make it readable for that user");
    }

    /** The files that were read here, which no setting names. */
    List<String> filesRead() {
        return List.copyOf(filesRead);
    }

    void warn(String text) {
        warnings.add(text);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
