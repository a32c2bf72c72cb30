package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ProgressWait;
import io.barnabas.cli.shared.Shutdown;
import io.barnabas.net.common.text.Words;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Waits for nodes that were started on this machine. A busy machine is no fault, so it waits for as long as their processes
 * live, up to a limit that is meant for runs without a person watching. It ends no node.
 */
public final class NodeWait {

    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. \\d+ ).*");
    private static final int TAIL_LINES = 10;
    private static final int TAIL_BYTES = 16_384;
    private static final int MOST_TOLD = 100;
    private static final Pattern LOG_LINE = Pattern.compile("^\\S+ ([\\d:]+)\\.\\d+ [A-Z]+ +\\S+ \\[[^]]*] ");

    private final ProgressWait progressWait;
    private List<NodeProcess> left = List.of();

    public NodeWait(ProgressWait progressWait) {
        this.progressWait = progressWait;
    }

    /** Waits until each of these nodes answers clients. */
    public void untilServing(Collection<NodeProcess> started) {
        List<NodeProcess> rest = new ArrayList<>(started);
        until(() -> {
            rest.removeIf(NodeProcess::serves);
            return rest;
        });
    }

    /**
     * Waits until all nodes serve.
     *
     * @param notServing returns the nodes that do not serve yet
     * @throws CommandFailedException when one ends, or the limit has passed; the message has the ends of the logs
     */
    public void until(Supplier<? extends Collection<NodeProcess>> notServing) {
        boolean serve = progressWait.await(
                () -> {
                    left = List.copyOf(notServing.get());
                    left.forEach(NodeWait::requireRunning);
                    return left.isEmpty();
                },
                () -> names() + ", whose last log line is: "
                        + inShort(tail(left.getFirst().log(), 1)));
        if (!serve) {
            throw new CommandFailedException(names() + (left.size() > 1 ? " do" : " does") + " not serve after "
                    + progressWait.limit().toSeconds() + " s"
                    + left.stream().map(node -> "\n" + logEnd(node)).collect(Collectors.joining()));
        }
    }

    private static void requireRunning(NodeProcess node) {
        if (!node.isRunning()) {
            throw new CommandFailedException(
                    Shutdown.comes()
                            ? "interrupted"
                            : "node " + node.id() + " stopped while starting; " + logEnd(node));
        }
    }

    private static String logEnd(NodeProcess node) {
        return node.log() + " ends with:\n" + tail(node.log(), TAIL_LINES);
    }

    private String names() {
        return (left.size() > 1 ? "nodes " : "node ")
                + left.stream().map(node -> Integer.toString(node.id())).collect(Collectors.joining(", "));
    }

    /** Returns a line of the log with its time, without level, class and thread. */
    private static String inShort(String line) {
        String told = LOG_LINE.matcher(line).replaceFirst("$1 ");
        return Words.shortened(told, MOST_TOLD);
    }

    /** Returns the last lines of a file that may be long, without stack frames: the reason stands above them. */
    static String tail(Path log, int count) {
        try (FileChannel file = FileChannel.open(log)) {
            ByteBuffer end = ByteBuffer.allocate(TAIL_BYTES);
            long from = Math.max(0, file.size() - TAIL_BYTES);
            while (end.hasRemaining() && file.read(end, from + end.position()) >= 0) {
                // Reads to the end of the file, or of the buffer when the log has grown.
            }
            List<String> lines = new String(end.array(), 0, end.position(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !STACK_FRAME.matcher(line).matches())
                    .toList();
            return lines.isEmpty()
                    ? "nothing yet"
                    : String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }
}
