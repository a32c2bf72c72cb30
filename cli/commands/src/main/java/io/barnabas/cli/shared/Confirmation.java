package io.barnabas.cli.shared;

import io.barnabas.net.common.text.Controls;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The options {@code --dry-run} and {@code --yes} of a command that destroys data, and its question.
 *
 * <p>Commands describe what will be lost with a supplier of sentences, which is called only when a person will read them. A
 * script therefore sends no further requests, and needs no further permissions.
 */
public final class Confirmation {

    private static final Set<String> AGREEMENTS = Set.of("y", "yes");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--dry-run", description = "Run the checks and show what would happen, but change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    private final List<Supplier<?>> watched = new ArrayList<>();
    private @Nullable List<String> shownLosses;

    private boolean hasNamedCluster;

    /**
     * Names a state that the user's answer depends on. It is read before and after the question, which may stay open for hours,
     * and the command fails when the two differ. Without a question it is never read.
     */
    public void watch(Supplier<?> state) {
        watched.add(state);
    }

    /** {@linkplain #watch Watches} that no topic of these names is deleted or created. */
    public void watchTopics(ClusterClient cluster, Admin admin, Collection<String> names) {
        watch(() -> topicIds(cluster, admin, names));
    }

    /** Leaves out topics that do not exist, and those that this user may change but not describe. */
    private static Map<String, Uuid> topicIds(ClusterClient cluster, Admin admin, Collection<String> names) {
        Map<String, Uuid> ids = new HashMap<>();
        admin.describeTopics(names).topicNameValues().forEach((name, answer) -> {
            try {
                ids.put(name, cluster.get(answer).topicId());
            } catch (CommandFailedException e) {
                if (!e.isCausedBy(UnknownTopicOrPartitionException.class)
                        && !e.isCausedBy(AuthorizationException.class)) {
                    throw e;
                }
            }
        });
        return ids;
    }

    private List<?> watchedStates() {
        return watched.stream().map(Supplier::get).toList();
    }

    /** Whether {@code --yes} is given. */
    public boolean isGiven() {
        return yes;
    }

    /** Whether {@code --yes} is given, or the user has agreed to a question. */
    public boolean isConfirmed() {
        return yes || (!dryRun && shownLosses != null);
    }

    public boolean isDryRun() {
        return dryRun;
    }

    /**
     * Shows the losses in a dry run, and otherwise {@linkplain #ask asks}.
     *
     * @param losses makes the checks of the real run, and returns a sentence for each thing that will be lost
     * @return whether to make the change: false in a dry run
     */
    public boolean proceed(Supplier<List<String>> losses) {
        if (!dryRun) {
            ask(losses);
            return true;
        }
        nameClusterUnlessTyped();
        PrintWriter messages = Output.messages(command);
        List<String> sentences = losses.get();
        shownLosses = sentences;
        (sentences.isEmpty() ? List.of("Nothing would be lost.") : sentences).forEach(messages::println);
        messages.println("This was a dry run: nothing was changed");
        return false;
    }

    /**
     * The same as {@link #proceed} for targets that the real run changes independently. A dry run shows the losses of all that
     * would be changed, and then fails with all refusals. A question is asked only when no target would be refused.
     *
     * @param loss makes the checks of the real run for one target, and returns what will be lost
     * @param refused the end of the failure's message, such as "topics cannot be deleted"
     */
    public boolean proceedWithEach(List<String> targets, Function<String, String> loss, String refused) {
        List<String> distinct = targets.stream().distinct().toList();
        Map<String, CommandFailedException> refusals = new LinkedHashMap<>();
        PrintWriter err = command.commandLine().getErr();
        boolean proceeds = proceed(() -> {
            List<String> losses = new ArrayList<>();
            for (String target : distinct) {
                try {
                    losses.add(loss.apply(target));
                } catch (CommandFailedException e) {
                    if (e.isTransient() && !e.isCausedBy(UnknownTopicOrPartitionException.class)) {
                        throw e;
                    }
                    refusals.put(target, e);
                }
            }
            if (!dryRun || losses.isEmpty()) {
                Outcomes.requireNone(refusals, distinct.size(), refused + "; nothing was changed", err);
            }
            return losses;
        });
        Output.messages(command).flush();
        Outcomes.requireNone(refusals, distinct.size(), refused, err);
        return proceeds;
    }

    /** Returns the losses that a dry run or a question has shown; null when there was neither. */
    @Nullable
    List<String> shownLosses() {
        return shownLosses;
    }

    /**
     * On a terminal, shows the losses and fails unless the user agrees. Does nothing without a terminal, with {@code --yes},
     * in a dry run, or when nothing will be lost.
     */
    public void ask(Supplier<List<String>> losses) {
        Optional<PrintWriter> screen = yes || dryRun ? Optional.empty() : screen();
        List<String> sentences = screen.isEmpty() ? List.of() : losses.get();
        if (sentences.isEmpty()) {
            nameClusterUnlessTyped();
            return;
        }
        List<?> states = watchedStates();
        shownLosses = sentences;
        command.commandLine().getOut().flush();
        sentences.stream().map(Controls::shown).forEach(screen.get()::println);
        if (!AGREEMENTS.contains(answer(screen.get(), "Continue? [y/N] ").toLowerCase(Locale.ROOT))) {
            throw declined();
        }
        if (!watchedStates().equals(states)) {
            throw new CommandFailedException(
                    "nothing was changed: the cluster has changed since the confirmation prompt was shown;"
                            + " run the command again");
        }
    }

    /** Prints sentences, unless a question has shown them. In a real run, they are not part of the command's result. */
    public void showUnlessAsked(List<String> sentences) {
        if (shownLosses == null) {
            PrintWriter messages =
                    dryRun ? Output.messages(command) : command.commandLine().getErr();
            sentences.stream().map(Controls::shown).forEach(messages::println);
            messages.flush();
        }
    }

    /** The same as {@link #ask}, but without a terminal it fails when something would be lost and {@code --yes} is missing. */
    public void demand(Supplier<List<String>> losses) {
        demand(losses, true);
    }

    /** The same as {@link #demand} for losses that the command has printed: only a question repeats them. */
    public void demandForPrinted(List<String> losses) {
        demand(() -> losses, false);
    }

    private void demand(Supplier<List<String>> losses, boolean printsLosses) {
        if (yes || dryRun || screen().isPresent()) {
            ask(losses);
            return;
        }
        nameClusterUnlessTyped();
        List<String> sentences = losses.get();
        if (!sentences.isEmpty()) {
            if (printsLosses) {
                sentences.stream()
                        .map(Controls::shown)
                        .forEach(command.commandLine().getErr()::println);
            }
            throw new CommandFailedException(
                    "nothing was changed: there is no terminal to ask for confirmation; add --yes to confirm");
        }
    }

    /**
     * Fails unless {@code --yes} is given or the next line of the standard input is the word, also without a terminal. For
     * the few steps that a script must not take by accident; the command has shown the losses before.
     */
    public void requireWord(String word) {
        requireWord(word, List.of());
    }

    /** The same for a command that shows its losses only with the question. */
    public void requireWord(String word, List<String> losses) {
        if (yes) {
            nameClusterUnlessTyped();
            return;
        }
        PrintWriter messages = Output.messages(command);
        shownLosses = losses;
        losses.forEach(messages::println);
        if (!answer(messages, "Type " + word + " to go on: ").equals(word)) {
            throw declined();
        }
    }

    private static String line(ClusterClient cluster) {
        return "Cluster: " + Controls.shown(cluster.name());
    }

    /** A profile, a variable or a file may have chosen another cluster than the user has in mind, also with {@code --yes}. */
    private void nameClusterUnlessTyped() {
        if (!hasNamedCluster) {
            hasNamedCluster = true;
            ClusterClient.of(command)
                    .filter(cluster -> cluster.options().typedAddress().isEmpty())
                    .ifPresent(cluster -> command.commandLine().getErr().println(line(cluster)));
        }
    }

    /** Returns a stream that the user sees; empty when the input is not typed, or a question would wait unseen. */
    private Optional<PrintWriter> screen() {
        PrintWriter out = command.commandLine().getOut();
        if (!StandardOutput.isInputTyped(out)) {
            return Optional.empty();
        }
        return StandardOutput.isWatched(out)
                ? Optional.of(command.commandLine().getErr())
                : Optional.of(out).filter(StandardOutput::isTerminal);
    }

    private String answer(PrintWriter screen, String question) {
        ClusterClient.of(command).ifPresent(cluster -> screen.println(line(cluster)));
        screen.print(question);
        screen.flush();
        // Byte by byte, since a reader would also take the lines that were typed ahead for the shell.
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int next = System.in.read(); next >= 0 && next != '\n'; next = System.in.read()) {
                line.write(next);
            }
        } catch (IOException e) {
            throw new CommandFailedException("nothing was changed: cannot read the answer: " + Failures.line(e), e);
        }
        // The question may have been open for hours.
        ClusterClient.of(command).ifPresent(ClusterClient::checkProfile);
        return line.toString(Charset.forName(System.getProperty("stdin.encoding", "UTF-8"), StandardCharsets.UTF_8))
                .strip();
    }

    private static CommandFailedException declined() {
        return new CommandFailedException("nothing was changed");
    }
}
