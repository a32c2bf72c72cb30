package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A stock producer that sends by a schedule and reports each acknowledgement. */
public final class BenchSender implements AutoCloseable {

    private final Producer<byte[], byte[]> producer;

    public BenchSender(ClusterClient cluster, Map<String, Object> config) {
        this.producer = cluster.producer(config);
    }

    /** Creates the records to send. */
    @FunctionalInterface
    public interface Records {
        /**
         * Returns the record to send next.
         *
         * @param number the record's number, from 0
         * @param dueNanos when the record is due, by {@link System#nanoTime}
         */
        ProducerRecord<byte[], byte[]> record(long number, long dueNanos);
    }

    /** Receives the outcome of each record. */
    public interface Listener {

        /** A record that was due at {@code dueNanos} was acknowledged at {@code nowNanos}. */
        void acknowledged(long dueNanos, long nowNanos, int size);

        void failed(Exception failure);
    }

    /**
     * Sends on the calling thread, and returns when all records are acknowledged or have failed.
     *
     * @param schedule when each record is due; without a rate a record is due when its turn comes
     * @param proceed whether to send the record of that number
     */
    public void send(Schedule schedule, LongPredicate proceed, Records records, Listener listener) {
        for (long number = 0; proceed.test(number); number++) {
            long due = schedule.isFlatOut() ? System.nanoTime() : await(schedule.timeOf(number));
            ProducerRecord<byte[], byte[]> record = records.record(number, due);
            producer.send(record, (metadata, failure) -> {
                if (failure == null) {
                    listener.acknowledged(due, System.nanoTime(), record.value().length);
                } else {
                    listener.failed(failure);
                }
            });
        }
        producer.flush();
    }

    /** Returns the number of requests so far. All but a few at the start are produce requests. */
    long requests() {
        return producer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().group().equals("producer-metrics")
                        && metric.getKey().name().equals("request-total"))
                .mapToLong(metric -> ((Number) metric.getValue().metricValue()).longValue())
                .sum();
    }

    /** Waits until that {@link System#nanoTime}, and returns it. */
    public static long await(long due) {
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return due;
    }

    @Override
    public void close() {
        producer.close();
    }
}
