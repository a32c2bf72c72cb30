package io.barnabas.cli.completion;

import io.barnabas.cli.completion.rules.TypedLine;
import io.barnabas.net.common.text.Controls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.AutoComplete;
import picocli.CommandLine;

/**
 * Completion for bash and zsh. Picocli's script offers commands, options and files; where it has nothing to offer, the functions of
 * {@code names.sh} call the program for {@linkplain #names names}.
 */
public final class Completion {

    /** The shells, which take names in different forms. */
    public enum Shell {
        /** Takes the rest of each name, quoted for the place of the cursor. */
        BASH,
        /** Takes whole words, and quotes them itself. */
        ZSH
    }

    private Completion() {}

    public static String script(CommandLine root) {
        try (InputStream names = Objects.requireNonNull(Completion.class.getResourceAsStream("names.sh"))) {
            return AutoComplete.bash(root.getCommandName(), root) + "\n"
                    + new String(names.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the completions of the word at the cursor; none when the cluster does not answer in time, or refuses. */
    public static List<String> names(CommandLine root, TypedLine line, Shell shell, Duration timeout) {
        return Cursor.find(root, line).stream()
                .flatMap(cursor -> ask(cursor, timeout).stream()
                        .filter(name -> name.startsWith(cursor.prefix()) && isOneVisibleLine(name))
                        .sorted()
                        .map(name -> name.substring(cursor.prefix().length())))
                .filter(rest -> shell == Shell.ZSH || line.canAdd(rest))
                .map(rest -> shell == Shell.ZSH ? line.prefix() + rest : line.quoted(rest))
                .toList();
    }

    private static boolean isOneVisibleLine(String name) {
        return name.chars().noneMatch(Character::isISOControl)
                && Controls.shown(name).equals(name);
    }

    /** Asks in another thread, since name resolution and connecting have timeouts of their own. */
    private static List<String> ask(Cursor cursor, Duration timeout) {
        FutureTask<List<String>> names = new FutureTask<>(() -> ClusterNames.at(cursor));
        Thread.ofPlatform().daemon().name("completion").start(names);
        try {
            return names.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // A message would be printed into the line that the user is typing.
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } finally {
            names.cancel(true);
        }
    }
}
