package io.barnabas.net.feature.console.manual;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The new addresses of pages and sections that earlier releases served, as {@code moved.txt} lists them.
 *
 * <p>A browser does not send the anchor of an address, so a redirect has two steps. The first leads to the successor of
 * the page, and names the old page in the query. The browser keeps the anchor, and a script then looks up the section.
 */
final class Redirects {

    private final Map<String, String> moved = new TreeMap<>();

    Redirects() throws IOException {
        Resources.text("moved.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" +", 2))
                .forEach(line -> moved.put(Document.addressOf(line[0]), Document.addressOf(line[1])));
    }

    /** Returns the old addresses of whole pages. */
    List<String> pages() {
        return moved.keySet().stream().filter(old -> !old.contains("#")).toList();
    }

    /** Returns the first step of the redirect of an old page, or empty if there never was such a page. */
    Optional<String> location(String page) {
        return Optional.ofNullable(moved.get(page))
                .map(now -> rootOf(page) + now.replaceFirst("#.*", "") + "?from=" + page);
    }

    /** Returns a page that does both steps, for a site of plain files. */
    Optional<String> stub(String page) throws IOException {
        String now = moved.get(page);
        return now == null
                ? Optional.empty()
                : Optional.of(Resources.text("moved.html")
                        .replace("{from}", page)
                        .replace("{root}", rootOf(page))
                        .replace("{to}", now));
    }

    /** Returns the relative path from a page to the top of the manual. */
    private static String rootOf(String page) {
        return "../".repeat(page.split("/", -1).length - 1);
    }

    String script() throws IOException {
        return "window.moved = " + new ObjectMapper().writeValueAsString(moved) + ";\n" + Resources.text("moved.js");
    }
}
