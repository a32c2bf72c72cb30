package io.barnabas.log.bench;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.BatchRules;
import io.barnabas.log.rules.BatchValidator;
import io.barnabas.log.rules.Batches;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.RecordInspector;
import io.barnabas.log.rules.RecordStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The cost per record of checking a client's batch, compared with its CRC. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 3, time = 3)
public class ValidationBenchmark {

    private static final int RECORDS = 100;
    private static final long NOW = 1_800_000_000_000L;
    private static final int CODEC_MEMORY = 4 << 20;

    @Param({"NONE", "GZIP", "SNAPPY", "LZ4", "ZSTD"})
    public CompressionType codec;

    @Param({"100", "1000"})
    public int valueBytes;

    private final DecompressionBudget decompression =
            new DecompressionBudget(new MemoryShare("unpacking records", 4 * CODEC_MEMORY));
    private BatchCheck.Valid framed;

    @Setup
    public void setUp() {
        SplittableRandom random = new SplittableRandom(5);
        SimpleRecord[] records = new SimpleRecord[RECORDS];
        for (int i = 0; i < RECORDS; i++) {
            byte[] value = new byte[valueBytes];
            for (int j = 0; j < valueBytes; j++) {
                value[j] = (byte) ('a' + random.nextInt(1, 5) * random.nextInt(1, 5));
            }
            records[i] = new SimpleRecord(NOW + i / 10, value);
        }
        ByteBuffer batch = Batches.of(codec, records);
        framed = (BatchCheck.Valid) BatchRules.check(batch, LogConfig.DEFAULT.maxMessageBytes());
    }

    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public Optional<BatchCheck> walk() throws InterruptedIOException {
        try (DecompressionBudget.Loan loan = decompression.borrow(CODEC_MEMORY)) {
            return BatchValidator.tryValidate(
                    framed,
                    LogConfig.DEFAULT,
                    NOW,
                    new RecordStream.Limits(Long.MAX_VALUE, loan),
                    RecordInspector.NONE);
        }
    }

    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public int crc() {
        return BatchRules.crcOf(framed.bytes(), 0, framed.bytes().remaining());
    }
}
