package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.shared.FileTree;
import io.barnabas.seeds.NodeLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives each test a {@link Site} of its own. Afterwards it writes all commands and their output to
 * {@code target/transcripts/METHOD.txt}, ends the site's processes and deletes its files.
 */
public final class SiteExtension implements ParameterResolver, AfterEachCallback {

    private static final ExtensionContext.Namespace SITES = ExtensionContext.Namespace.create(SiteExtension.class);
    private static final Path TRANSCRIPTS = Path.of("target/transcripts");

    private record Opened(Site site, Path directory) {}

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Site.class;
    }

    @Override
    public Site resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestsPage pages = context.getRequiredTestMethod().getAnnotation(TestsPage.class);
        try {
            Path directory = Files.createTempDirectory("barnabas-site");
            Site site = new Site(directory, pages == null ? List.of() : List.of(pages.value()));
            context.getStore(SITES).put(Opened.class, new Opened(site, directory));
            return site;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        Opened opened = context.getStore(SITES).remove(Opened.class, Opened.class);
        if (opened == null) {
            return;
        }
        opened.site().close();
        Files.writeString(
                Files.createDirectories(TRANSCRIPTS)
                        .resolve(context.getRequiredTestMethod().getName() + ".txt"),
                opened.site().transcript());
        List<String> errors =
                new ArrayList<>(NodeLogs.internalErrorsIn(opened.site().transcript()));
        errors.addAll(NodeLogs.internalErrorsBelow(opened.directory()));
        FileTree.delete(opened.directory());
        assertThat(errors).as("internal errors of the nodes").isEmpty();
        if (context.getExecutionException().isEmpty()) {
            opened.site().checkComplete();
        }
    }
}
