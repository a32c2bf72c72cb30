package io.barnabas.net.feature.console.manual;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * One Markdown file of the manual.
 *
 * @param path the file's path below {@code docs/}
 */
record Document(String path) {

    private static final Pattern NOT_A_FILE = Pattern.compile("(https?:|#).*");
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
    private static final HtmlRenderer HTML =
            HtmlRenderer.builder().extensions(EXTENSIONS).build();

    /** A part of a page that a search can find. */
    record Section(String page, String title, String anchor, String heading, String text) {}

    /** Returns the page's address, relative to the root of the site. */
    String address() {
        return addressOf(path);
    }

    /** Returns the address for a link to a Markdown file, with the link's anchor if it has one. */
    static String addressOf(String link) {
        return link.replaceFirst("(^|/)README\\.md(?=#|$)", "$1index.md").replaceFirst("\\.md(?=#|$)", ".html");
    }

    /** Returns the relative path from this page to the root of the site. */
    String root() {
        return "../".repeat((int) path.chars().filter(c -> c == '/').count());
    }

    Node parse() throws IOException {
        return PARSER.parse(new String(
                Resources.document(path).orElseThrow(() -> new IOException("there is no document " + path)),
                StandardCharsets.UTF_8));
    }

    /** Returns the document that a link on this page leads to, or empty if the link leads elsewhere. */
    Optional<Document> linked(Link link) {
        String file = link.getDestination().replaceFirst("#.*", "");
        return file.endsWith(".md") && !NOT_A_FILE.matcher(file).matches()
                ? Optional.of(new Document(resolve(file)))
                : Optional.empty();
    }

    /** Returns the paths of the page's pictures, relative to the root of the site. */
    List<String> images() throws IOException {
        List<String> images = new ArrayList<>();
        parse().accept(new AbstractVisitor() {
            @Override
            public void visit(Image image) {
                images.add(resolve(image.getDestination()));
            }
        });
        return images;
    }

    /** Renders the page. A link to a file of the checkout that is not on the site becomes plain text. */
    String html(Set<Document> site) throws IOException {
        Node content = parse();
        content.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                if (linked(link).filter(site::contains).isPresent()) {
                    link.setDestination(addressOf(link.getDestination()));
                } else if (!NOT_A_FILE.matcher(link.getDestination()).matches()) {
                    while (link.getFirstChild() != null) {
                        link.insertBefore(link.getFirstChild());
                    }
                    link.unlink();
                }
            }
        });
        return HTML.render(content);
    }

    /** Splits the page at its headings. */
    List<Section> sections(String title) throws IOException {
        List<Section> sections = new ArrayList<>();
        IdGenerator ids = IdGenerator.builder().build();
        String anchor = "";
        String heading = title;
        StringBuilder text = new StringBuilder();
        for (Node node = parse().getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading next) {
                sections.add(new Section(address(), title, anchor, heading, text.toString()));
                text.setLength(0);
                heading = words(next);
                anchor = ids.generateId(heading);
            } else {
                text.append(words(node)).append('\n');
            }
        }
        sections.add(new Section(address(), title, anchor, heading, text.toString()));
        sections.removeIf(section -> section.text().isBlank());
        return sections;
    }

    private String resolve(String relative) {
        return URI.create(path).resolve(relative).getPath();
    }

    /** Returns the text of a node of the document, without its markup. */
    static String words(Node part) {
        StringBuilder words = new StringBuilder();
        part.accept(new AbstractVisitor() {
            @Override
            public void visit(Text text) {
                words.append(text.getLiteral());
            }

            @Override
            public void visit(Code code) {
                words.append(code.getLiteral());
            }

            @Override
            public void visit(IndentedCodeBlock block) {
                words.append(block.getLiteral());
            }

            @Override
            public void visit(FencedCodeBlock block) {
                words.append(block.getLiteral());
            }

            @Override
            public void visit(SoftLineBreak end) {
                words.append(' ');
            }

            @Override
            public void visit(CustomNode cell) {
                visitChildren(cell);
                words.append(' ');
            }

            @Override
            public void visit(Paragraph paragraph) {
                visitChildren(paragraph);
                words.append(' ');
            }
        });
        return words.toString();
    }
}
