package io.barnabas.net.feature.console.manual;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The manual as a site. Its pages are rendered when they are requested. */
public final class Manual {

    public static final String START = "index.html";

    private static final String SECTIONS = "sections.js";
    private static final String MOVED = "moved.js";
    private static final Pattern IMAGE = Pattern.compile("images/[\\w-]+\\.\\w+");

    /** The files for the look of the pages, by name, with their resources. */
    private static final Map<String, String> LOOK = Map.of(
            "style.css", "/io/barnabas/net/feature/console/assets/style.css",
            "icon.svg", "/io/barnabas/net/feature/console/assets/icon.svg",
            "manual.css", "manual.css",
            "search.js", "search.js");

    private final Contents contents;
    private final Redirects redirects;

    public Manual() throws IOException {
        contents = new Contents();
        redirects = new Redirects();
    }

    /** Returns the names of all files of the site. */
    public Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>(LOOK.keySet());
        names.addAll(List.of(SECTIONS, MOVED));
        names.addAll(redirects.pages());
        for (Document document : contents.titles().keySet()) {
            names.add(document.address());
            names.addAll(document.images());
        }
        return names;
    }

    /** Returns the relative address that replaces a page of an earlier release; empty for all other names. */
    public Optional<String> redirect(String name) {
        return redirects.location(name);
    }

    /** Returns a file of the site; empty when it has none of that name. */
    public Optional<byte[]> file(String name) throws IOException {
        if (name.equals(SECTIONS)) {
            return Optional.of(utf8("window.sections = " + new ObjectMapper().writeValueAsString(sections())));
        }
        if (name.equals(MOVED)) {
            return Optional.of(utf8(redirects.script()));
        }
        if (LOOK.containsKey(name)) {
            return Resources.read(LOOK.get(name));
        }
        if (IMAGE.matcher(name).matches()) {
            return Resources.document(name);
        }
        for (Document document : contents.titles().keySet()) {
            if (document.address().equals(name)) {
                return Optional.of(utf8(page(document)));
            }
        }
        return redirects.stub(name).map(Manual::utf8);
    }

    private String page(Document document) throws IOException {
        return Resources.text("page.html")
                .replace("{root}", document.root())
                .replace("{title}", contents.title(document))
                .replace("{navigation}", contents.navigation(document))
                .replace("{content}", document.html(contents.titles().keySet()));
    }

    private List<Document.Section> sections() throws IOException {
        List<Document.Section> sections = new ArrayList<>();
        for (Map.Entry<Document, String> page : contents.titles().entrySet()) {
            sections.addAll(page.getKey().sections(page.getValue()));
        }
        return sections;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
