package io.barnabas.net.feature.table;

import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.ConverterMessages;
import io.barnabas.net.feature.table.shared.ConverterMessages.Answer;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.Report;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running converter. It ends when its pipe closes, so it never outlives its node. For one thread, but any may close it. */
final class ConverterProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConverterProcess.class);

    /** A converter sends a heartbeat every second. It has a low priority, and its machine may be busy. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(45);

    private static final long POLL_MS = 200;
    private static final int MAX_LINE = 500;

    private final Process process;
    private final BlockingQueue<Report> reports = new LinkedBlockingQueue<>();

    /** Has its own thread, because a write to a frozen process blocks. */
    private final BlockingQueue<Object> outgoing = new LinkedBlockingQueue<>();

    private final Thread writer;
    private final Thread errors;
    private volatile long heardNs = System.nanoTime();
    private volatile String lastError = "";
    private Duration cpuTime = Duration.ZERO;

    /** Answers the questions of one order. */
    interface Questions {
        Answer permission(ConverterMessages.Permission question);

        Answer schema(ConverterMessages.SchemaQuestion question);
    }

    ConverterProcess(ProcessBuilder command) throws IOException {
        process = command.start();
        outgoing.add(new ConverterMessages.Setup(ConverterCommand.storeProperties()));
        Thread.Builder threads = Thread.ofPlatform().daemon().name("table-converter-", 0);
        writer = threads.start(this::write);
        errors = threads.start(() -> read(process.errorReader(StandardCharsets.UTF_8), this::log));
        threads.start(() -> read(process.inputReader(StandardCharsets.UTF_8), this::receive));
        LOG.info("started the converter of tables as process {}", process.pid());
    }

    private void write() {
        try (var pipe = process.outputWriter(StandardCharsets.UTF_8)) {
            while (true) {
                pipe.append(ReportJson.write(outgoing.take())).append('\n').flush();
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("the converter takes no more messages", e);
        }
    }

    private static void read(BufferedReader pipe, Consumer<String> lines) {
        try (pipe) {
            for (String line = pipe.readLine(); line != null; line = pipe.readLine()) {
                lines.accept(line);
            }
        } catch (IOException e) {
            LOG.debug("the converter has ended", e);
        }
    }

    private void receive(String line) {
        heardNs = System.nanoTime();
        try {
            Report report = ReportJson.read(line, Report.class);
            if (!(report instanceof ConverterMessages.Heartbeat)) {
                reports.add(report);
            }
        } catch (IOException _) {
            log(line);
        }
    }

    private void log(String line) {
        String shown = Words.shortened(Controls.line(line.strip()), MAX_LINE);
        if (!line.isBlank() && !Character.isWhitespace(line.charAt(0))) {
            lastError = shown;
        }
        LOG.warn("converter: {}", shown);
    }

    /**
     * Has an order carried out.
     *
     * @param isWanted ends the order when it returns false
     * @throws IOException if the process has ended or was ended; it takes no further order
     */
    Outcome call(ConverterMessages.TableWork order, Questions questions, BooleanSupplier isWanted)
            throws IOException, InterruptedException {
        heardNs = System.nanoTime();
        outgoing.add(order);
        boolean isDone = false;
        try {
            while (true) {
                switch (reports.poll(POLL_MS, TimeUnit.MILLISECONDS)) {
                    case Outcome outcome -> {
                        isDone = true;
                        return outcome;
                    }
                    case ConverterMessages.Permission question -> outgoing.add(questions.permission(question));
                    case ConverterMessages.SchemaQuestion question -> outgoing.add(questions.schema(question));
                    case null, default -> requireRunning();
                }
                if (!isWanted.getAsBoolean()) {
                    throw new IOException("the converter was ended, because its work took too long");
                }
            }
        } finally {
            if (!isDone) {
                close();
            }
        }
    }

    private void requireRunning() throws IOException, InterruptedException {
        // On a busy machine, even the start of the JVM can take long. A frozen process uses no processor time.
        if (System.nanoTime() - heardNs > MAX_SILENCE.toNanos() / 2) {
            Duration used = process.info().totalCpuDuration().orElse(cpuTime);
            heardNs = used.equals(cpuTime) ? heardNs : System.nanoTime() - MAX_SILENCE.toNanos() / 2;
            cpuTime = used;
        }
        if (!process.isAlive()) {
            errors.join(POLL_MS);
            throw new IOException("the converter has ended with exit code " + process.exitValue()
                    + (lastError.isEmpty() ? "" : ": " + lastError));
        } else if (System.nanoTime() - heardNs > MAX_SILENCE.toNanos()) {
            throw new IOException("the converter was ended after " + Words.duration(MAX_SILENCE) + " of silence");
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Kills the process, which is safe at any time. */
    @Override
    public void close() {
        // Process.destroy would wait for the lock of a blocked write.
        process.toHandle().destroyForcibly();
        writer.interrupt();
    }
}
