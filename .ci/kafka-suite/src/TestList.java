import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A list of tests, each as CLASS or CLASS#METHOD, where * stands for any letters. */
record TestList(List<Pattern> patterns) {

    static TestList of(List<String> names) {
        return new TestList(names.stream()
                .map(name -> Pattern.compile(name.replace("*", "\\w*") + "(#.*)?"))
                .toList());
    }

    /** Reads a file with a name and a reason in each line. */
    static TestList read(Path file) throws IOException {
        List<String> names = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] nameAndReason = line.strip().split("\\s+", 2);
                if (nameAndReason.length < 2) {
                    throw new IOException(file + " gives no reason for " + line);
                }
                names.add(nameAndReason[0]);
            }
        }
        return of(names);
    }

    boolean has(String name) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }
}
