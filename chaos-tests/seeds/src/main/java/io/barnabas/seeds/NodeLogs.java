package io.barnabas.seeds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the internal errors in the logs of node processes. */
public final class NodeLogs {

    static final String INTERNAL_ERROR = "Internal error in ";

    private static final Pattern WITH_TRACE = Pattern.compile(INTERNAL_ERROR + ".*(\n.*){0,12}");

    private NodeLogs() {}

    /** Returns each internal error with the lines after it. */
    public static List<String> internalErrorsIn(String log) {
        List<String> errors = new ArrayList<>();
        Matcher found = WITH_TRACE.matcher(log);
        for (int from = 0; found.find(from); from = found.start() + 1) {
            errors.add(found.group());
        }
        return errors;
    }

    /** Searches every {@code node.log} below a directory. Nodes may be deleting other files meanwhile. */
    public static List<String> internalErrorsBelow(Path directory) throws IOException {
        List<String> errors = new ArrayList<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile() && file.endsWith("node.log")) {
                    internalErrorsIn(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .forEach(error -> errors.add(file + ": " + error));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return errors;
    }
}
