package io.barnabas.cli.records;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** Sends records with a producer, and counts those that are acknowledged or fail. */
public final class Sending {

    private static final int SHOWN_RUNS = 10;

    /** Records up to this size share a batch that no topic refuses for its size. */
    private static final int SMALL = 512;

    private final Producer<byte[], byte[]> producer;
    private final IntSupplier largestBatch;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicReference<Exception> firstFailure = new AtomicReference<>();
    /** The numbers of the lines whose records failed. */
    private final BitSet failedLines = new BitSet();

    private long bytes;
    private long sent;

    public Sending(Producer<byte[], byte[]> producer) {
        this(producer, () -> Integer.MAX_VALUE);
    }

    /** @param largestBatch the topic's {@code max.message.bytes}; asked for before the first record that is not small */
    Sending(Producer<byte[], byte[]> producer, IntSupplier largestBatch) {
        this.producer = producer;
        this.largestBatch = largestBatch;
    }

    public void send(ProducerRecord<byte[], byte[]> record) {
        send(record, 0);
    }

    /** @param line the number of the record's line; 0 when it has none */
    void send(ProducerRecord<byte[], byte[]> record, long line) {
        // Kafka's producer splits a refused batch of a large record and a tiny one into the same two again, for ever.
        boolean travelsAlone = size(record) > SMALL && size(record) > largestBatch.getAsInt() / 2;
        if (travelsAlone) {
            producer.flush();
        }
        sent++;
        bytes += size(record);
        try {
            producer.send(record, (metadata, error) -> {
                if (error == null) {
                    acknowledged.incrementAndGet();
                } else {
                    fail(error, line);
                }
            });
        } catch (CommandFailedException e) {
            fail(e, line);
            throw new CommandFailedException("the rest of the input was not sent", e);
        } catch (KafkaException e) {
            if (!Failures.wrapsDeniedAccess(e)) {
                throw e;
            }
            // The producer was denied its id before this call. It may have queued the record nevertheless, and then
            // calls back.
            producer.flush();
            if (acknowledged.get() + failed.get() < sent) {
                fail(e, line);
            }
        }
        if (travelsAlone) {
            producer.flush();
        }
    }

    private static long size(ProducerRecord<byte[], byte[]> record) {
        return (record.key() == null ? 0L : record.key().length) + (record.value() == null ? 0 : record.value().length);
    }

    private void fail(Exception error, long line) {
        failed.incrementAndGet();
        firstFailure.compareAndSet(null, error);
        if (line > 0 && line < Integer.MAX_VALUE) {
            synchronized (failedLines) {
                failedLines.set((int) line);
            }
        }
    }

    public void flush() {
        producer.flush();
    }

    long sent() {
        return sent;
    }

    long bytes() {
        return bytes;
    }

    public long acknowledged() {
        return acknowledged.get();
    }

    public long failed() {
        return failed.get();
    }

    /** The failure of the first record that failed; empty while none has. */
    public Optional<Exception> firstFailure() {
        return Optional.ofNullable(firstFailure.get());
    }

    /** Returns the lines whose records failed, such as {@code 3, 7-12}. */
    String failedLines() {
        synchronized (failedLines) {
            StringBuilder runs = new StringBuilder();
            int shown = 0;
            for (int first = failedLines.nextSetBit(0); first >= 0; ) {
                if (shown++ == SHOWN_RUNS) {
                    return runs + " and more";
                }
                int end = failedLines.nextClearBit(first);
                runs.append(runs.isEmpty() ? "" : ", ").append(first).append(end - first > 1 ? "-" + (end - 1) : "");
                first = failedLines.nextSetBit(end);
            }
            return runs.toString();
        }
    }
}
