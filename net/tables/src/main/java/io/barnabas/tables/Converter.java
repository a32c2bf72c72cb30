package io.barnabas.tables;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import io.barnabas.net.feature.table.shared.ConverterMessages.TableWork;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The program of the converter. It carries out the orders on its standard input, and ends as soon as that closes. */
public final class Converter implements Node {
    private static final long HEARTBEAT_MS = 1_000;
    private static final long HEAP_CHECK_MS = 50;
    private static final long MAX_GARBAGE_BYTES = 64 << 20;

    private final PrintStream toNode =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final BlockingQueue<String> fromNode = new LinkedBlockingQueue<>();

    private Converter() {}

    @SuppressWarnings("CatchAndPrintStackTrace") // The node logs the standard error.
    public static void main(String[] arguments) {
        System.setOut(System.err);
        // Iceberg would take a thread, with its buffers, for each processor.
        System.setProperty("iceberg.worker.num-threads", "2");
        yieldMemory();
        Converter converter = new Converter();
        Thread.ofPlatform().daemon().name("pipe").start(converter::listen);
        Thread.ofPlatform().daemon().name("heartbeat").start(converter::beat);
        Thread.ofPlatform().daemon().name("garbage").start(Converter::limitGarbage);
        try {
            converter.serve();
        } catch (Throwable e) {
            e.printStackTrace();
        } finally {
            // The threads of a library must not keep a process alive that takes no orders.
            Runtime.getRuntime().halt(1);
        }
    }

    /** Makes this process the first that Linux kills when memory runs out. */
    private static void yieldMemory() {
        try {
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
        } catch (IOException _) {
            // Other systems have no such file.
        }
    }

    /** The collector would fill the whole heap before it frees old objects, but only the largest records need that much. */
    private static void limitGarbage() {
        try {
            for (long live = 0; ; Thread.sleep(HEAP_CHECK_MS)) {
                live = Math.min(live, usedHeap());
                if (usedHeap() > live + MAX_GARBAGE_BYTES) {
                    System.gc();
                    live = usedHeap();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long usedHeap() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private void serve() throws IOException {
        receive(ConverterMessages.Setup.class).properties().forEach(System::setProperty);
        Work work = new Work(this, Stores::open);
        while (true) {
            send(work.carryOut(receive(TableWork.class)));
        }
    }

    @SuppressWarnings("CatchAndPrintStackTrace")
    private void listen() {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            in.lines().forEach(fromNode::add);
        } catch (IOException e) {
            e.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void beat() {
        try {
            while (true) {
                send(new ConverterMessages.Heartbeat());
                Thread.sleep(HEARTBEAT_MS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Answer ask(ConverterMessages.Report question) throws IOException {
        send(question);
        return receive(Answer.class);
    }

    private void send(ConverterMessages.Report report) {
        toNode.println(ReportJson.write(report));
    }

    private <T> T receive(Class<T> type) throws IOException {
        try {
            return ReportJson.read(fromNode.take(), type);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
