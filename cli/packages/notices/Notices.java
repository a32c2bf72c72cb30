import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the licence texts and notices of all jars of a package into one file, from the jars' POMs, the files in the jars, and parts.txt.
 *
 * <p>Arguments: this directory, the output of libraries.ftl, a jar with the SPDX texts, the package's class path, and the file to write.
 */
public final class Notices {

    private static final Pattern LEGAL_FILE = Pattern.compile(
            "(?i)(.*/)?(licen[cs]es?/.*[^/]|([^/]*[-_.])?(licen[cs]es?|notices?|copying|copyright)([-_.][^/]*)?)(?<!\\.class|\\.java|\\.proto|\\.json)");
    private static final Pattern OWN_LICENSE = Pattern.compile("(?i)(META-INF/)?LICEN[CS]E(\\.txt|\\.md)?");
    private static final Pattern NATIVE_CODE = Pattern.compile(".*\\.(so|dll|dylib|jnilib|exe)");
    private static final Pattern OUR_POM = Pattern.compile("META-INF/maven/io\\.barnabas/(.*)/pom\\.xml");
    private static final Pattern COPYRIGHT_PLACEHOLDER = Pattern.compile("(?im)^Copyright (\\(c\\) )?<year>.*$");
    private static final String INTRODUCTION = """
            Licences and notices of the software in Barnabas

            The first part lists each jar, with the numbers of the texts that apply to it. The second part has the texts. A package for one
            system leaves out the jars for other systems. The source code of a library is at its address, and usually also in Maven Central
            under its coordinates. Where a library offers several licences, the list names the one under which it is distributed here.

            If the package has a directory jre, that is a build of OpenJDK under the GPL 2 with the Classpath Exception. Its licences and
            notices are in jre/legal, and jre/release names its version. Its source code is at https://openjdk.org/.
            """;

    private record Library(String name, String version, String address, String authors, List<String> licenses) {
        boolean owns(Path jar) {
            String[] coordinates = name.split(":");
            return jar.getParent().endsWith(Path.of(coordinates[0].replace('.', '/'), coordinates[1], version));
        }
    }

    private record Part(String libraries, String name, String license, String copyright) {
        boolean isOwnCode() {
            return name.equals("-");
        }
    }

    /** A reason why a jar may not be in a package. */
    private static final class Refusal extends Exception {
        Refusal(String message) {
            super(message);
        }
    }

    private final Map<String, Pattern> allowed = new LinkedHashMap<>();
    private final List<Part> parts = new ArrayList<>();
    private final List<Library> libraries = new ArrayList<>();
    private final ZipFile standardTexts;
    private final Map<String, Integer> textNumbers = new LinkedHashMap<>();
    private final List<String> lines = new ArrayList<>(List.of(INTRODUCTION.strip()));

    private Notices(Path directory, Path libraryList, ZipFile standardTexts) throws IOException {
        this.standardTexts = standardTexts;
        for (List<String> row : rows(directory.resolve("allowed-licenses.txt"))) {
            allowed.put(row.get(0), Pattern.compile(row.get(1), Pattern.CASE_INSENSITIVE));
        }
        for (List<String> row : rows(directory.resolve("parts.txt"))) {
            parts.add(new Part(row.get(0), row.get(1), row.get(2), row.get(3)));
        }
        for (List<String> row : rows(libraryList)) {
            libraries.add(new Library(row.get(0), row.get(1), row.get(2), row.get(3), row.subList(4, row.size())));
        }
    }

    public static void main(String[] arguments) throws IOException {
        Path result = Path.of(arguments[4]);
        Files.deleteIfExists(result);
        List<Path> jars = Stream.of(arguments[3].split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar"))
                .map(Path::of)
                .sorted(Comparator.comparing(Path::getFileName))
                .toList();
        boolean refused = false;
        try (ZipFile standardTexts = new ZipFile(arguments[2])) {
            Notices notices = new Notices(Path.of(arguments[0]), Path.of(arguments[1]), standardTexts);
            for (Path jar : jars) {
                try (ZipFile contents = new ZipFile(jar.toFile())) {
                    notices.describe(jar, contents);
                } catch (Refusal refusal) {
                    System.err.println("[ERROR] " + jar.getFileName() + ": " + refusal.getMessage() + "; see " + arguments[0]);
                    refused = true;
                }
            }
            if (refused) {
                System.exit(1);
            }
            notices.write(result);
        }
    }

    private void describe(Path jar, ZipFile contents) throws IOException, Refusal {
        List<String> files = contents.stream().map(ZipEntry::getName).sorted().toList();
        Library library = identify(jar, files);
        List<Part> known = parts.stream().filter(part -> library.name.matches(part.libraries)).toList();
        if (known.isEmpty() && files.stream().anyMatch(NATIVE_CODE.asMatchPredicate())) {
            throw new Refusal("it has native code, and parts.txt does not say what is linked into that");
        }
        lines.add("\n" + jar.getFileName());
        item(String.join(" ", library.name, library.version, library.address).strip());

        String license = chooseLicense(library);
        String standard = standardText(license);
        String copyright = known.stream().filter(Part::isOwnCode).map(Part::copyright).findFirst().orElse("");
        if (!COPYRIGHT_PLACEHOLDER.matcher(standard).find() || !copyright.isEmpty()) {
            item(terms(license, copyright));
        } else if (files.stream().anyMatch(OWN_LICENSE.asMatchPredicate())) {
            item(license);
        } else {
            item(terms(license, "Copyright (c) " + (library.authors.isEmpty() ? "the authors of " + library.name : library.authors)));
        }
        for (String file : files) {
            if (LEGAL_FILE.matcher(file).matches()) {
                item(file + reference(read(contents, file)));
            }
        }
        for (Part part : known) {
            if (!part.isOwnCode()) {
                item("contains " + part.name + ": " + terms(part.license, part.copyright));
            }
        }
    }

    private Library identify(Path jar, List<String> files) throws Refusal {
        for (String file : files) {
            Matcher ours = OUR_POM.matcher(file);
            if (ours.matches()) {
                return new Library("io.barnabas:" + ours.group(1), "", "", "", List.of("Apache-2.0"));
            }
        }
        return libraries.stream()
                .filter(library -> library.owns(jar))
                .findFirst()
                .orElseThrow(() -> new Refusal("its POM could not be read, so its licence is unknown"));
    }

    /** Maven defines several licences in one POM as a choice. */
    private String chooseLicense(Library library) throws Refusal {
        for (Map.Entry<String, Pattern> license : allowed.entrySet()) {
            if (library.licenses.stream().anyMatch(license.getValue().asPredicate())) {
                return license.getKey();
            }
        }
        throw new Refusal(library.licenses.isEmpty() ? "its POM names no licence" : "allowed-licenses.txt has none of " + library.licenses);
    }

    private String terms(String license, String copyright) throws IOException, Refusal {
        String text = COPYRIGHT_PLACEHOLDER.matcher(standardText(license)).replaceFirst(Matcher.quoteReplacement(copyright));
        return license + (copyright.isEmpty() ? "" : ", " + copyright) + reference(text);
    }

    private String standardText(String license) throws IOException, Refusal {
        String file = "licenses/" + license + ".txt";
        if (!allowed.containsKey(license)) {
            throw new Refusal("the licence " + license + " is not in allowed-licenses.txt");
        }
        if (standardTexts.getEntry(file) == null) {
            throw new Refusal("the licence " + license + " has no text, because it is not an SPDX id");
        }
        return read(standardTexts, file);
    }

    private String reference(String text) {
        return " [text " + textNumbers.computeIfAbsent(text, first -> textNumbers.size() + 1) + "]";
    }

    private void item(String line) {
        lines.add("    " + line);
    }

    private void write(Path file) throws IOException {
        textNumbers.forEach((text, number) -> lines.add("\n\n======== text " + number + " ========\n\n" + text));
        Files.write(file, lines);
    }

    private static String read(ZipFile jar, String file) throws IOException {
        return new String(jar.getInputStream(jar.getEntry(file)).readAllBytes(), UTF_8).replace("\r\n", "\n").stripTrailing();
    }

    private static List<List<String>> rows(Path table) throws IOException {
        return Files.readAllLines(table).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Stream.of(line.split(" \\| ", -1)).map(String::strip).toList())
                .toList();
    }
}
