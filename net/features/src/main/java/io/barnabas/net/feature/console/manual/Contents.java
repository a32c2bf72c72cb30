package io.barnabas.net.feature.console.manual;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;

/** The table of contents, {@code docs/README.md}. Its lists determine which pages the site has, and in which order. */
final class Contents {

    private static final Document DOCUMENT = new Document("README.md");

    /** The pages that are listed under one heading. */
    private record Group(String heading, List<Document> pages) {}

    private final Map<Document, String> titles = new LinkedHashMap<>();
    private final List<Group> groups = new ArrayList<>();

    Contents() throws IOException {
        titles.put(DOCUMENT, "Contents");
        DOCUMENT.parse().accept(new AbstractVisitor() {
            @Override
            public void visit(Heading heading) {
                if (heading.getLevel() > 1) {
                    groups.add(new Group(Document.words(heading), new ArrayList<>()));
                }
            }

            @Override
            public void visit(Link link) {
                // Links of the introduction are shortcuts to pages that are listed below.
                if (!groups.isEmpty()) {
                    DOCUMENT.linked(link)
                            .filter(page -> titles.putIfAbsent(page, Document.words(link)) == null)
                            .ifPresent(groups.getLast().pages()::add);
                }
            }
        });
        groups.removeIf(group -> group.pages().isEmpty());
    }

    /** Returns all pages with their titles. */
    Map<Document, String> titles() {
        return Collections.unmodifiableMap(titles);
    }

    /** Returns the navigation of a page as HTML, with the page's own group unfolded. */
    String navigation(Document current) {
        StringBuilder html = new StringBuilder();
        for (Group group : groups) {
            html.append("<details%s><summary>%s</summary>"
                    .formatted(group.pages().contains(current) ? " open" : "", escaped(group.heading())));
            for (Document page : group.pages()) {
                html.append("<a href=\"%s\"%s>%s</a>"
                        .formatted(
                                current.root() + page.address(),
                                page.equals(current) ? " aria-current=\"page\"" : "",
                                title(page)));
            }
            html.append("</details>");
        }
        return html.toString();
    }

    /** Returns the title of a page as HTML. */
    String title(Document page) {
        return escaped(titles.getOrDefault(page, ""));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
