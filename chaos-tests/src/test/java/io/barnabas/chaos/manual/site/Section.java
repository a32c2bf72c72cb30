package io.barnabas.chaos.manual.site;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;

/**
 * A page of the manual, or one of its sections with the subsections.
 *
 * @param page the path relative to {@link Block#DOCS}
 * @param firstLine the number of the heading's line, counted from 1
 */
public record Section(String page, int firstLine, List<String> lines) {

    /** @param address a page, optionally with an anchor, such as {@code operate/nodes.md#add-a-node} */
    public static Section of(String address) throws IOException {
        String[] parts = address.split("#", 2);
        List<String> lines = Files.readAllLines(Block.DOCS.resolve(parts[0]));
        if (parts.length == 1) {
            return new Section(address, 1, lines);
        }
        int start = 0;
        while (level(lines.get(start)) == 0 || !anchor(lines.get(start)).equals(parts[1])) {
            if (++start == lines.size()) {
                throw new AssertionError("the manual has no section " + address);
            }
        }
        int end = start + 1;
        while (end < lines.size() && (level(lines.get(end)) == 0 || level(lines.get(end)) > level(lines.get(start)))) {
            end++;
        }
        return new Section(parts[0], start + 1, lines.subList(start, end));
    }

    /** Returns the level of a heading below the title, or 0 for any other line, such as a comment in a script. */
    private static int level(String line) {
        return line.startsWith("##") ? line.indexOf(' ') : 0;
    }

    private static String anchor(String heading) {
        return heading.substring(level(heading) + 1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\w -]", "")
                .replace(' ', '-');
    }

    public String text() {
        return String.join("\n", lines) + "\n";
    }
}
