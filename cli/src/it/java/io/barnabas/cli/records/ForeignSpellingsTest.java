package io.barnabas.cli.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options, offset forms and format verbs of rpk and kcat that are accepted. {@code ForeignOptionsTest} has the others. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ForeignSpellingsTest {

    @RegisterExtension
    static final ClusterFixture NODE = ClusterFixture.ofOneNode();

    private static String succeed(String input, String line) {
        Run run = Run.with(input, (line + " --brokers " + NODE.bootstrap()).split(" "));
        assertThat(run.exit()).as(line + ": " + run.err()).isZero();
        return run.out();
    }

    @BeforeAll
    static void writeRecords() {
        succeed("", "topic create t -p 3 -r -1 -c retention.ms=-1");
        succeed("""
                {"value":"a","timestamp":1700000001000,"key":"k","headers":{"h":["1",null]}}
                {"value":"b","timestamp":1700000002000}
                {"value":"c","timestamp":1700000003000}
                """, "produce t -p 0 --records");
        succeed("{\"value\":null,\"timestamp\":5}", "produce t -p 2 --records");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the same meaning
            -p 0,1 -o start --num 2 -f %v | ab
            --partitions 1,2 -o :end -f %p | 2
            -p0 -o-2 -c2 -f%s | bc
            -p 0 -o -9 -n 1 -f %s | a
            -o +1 -ef %s | bc
            --offset 2 -e -f %s | c
            -o 1:2 -f %s | b
            -o s@1700000002000 -e -f %s | bc
            -o @1700000003:end -f %s | c
            -o @2023-11-14T22:13:22Z -n 1 -f %s | b
            -o @-1h30m:end -f %s | ''
            -o end -e -f %s | ''
            -p 0 -o :1 -f %t,%p,%o,%k,%K,%S,%V,%d,%%%{%}\\x41 | t,0,0,k,1,1,1,1700000001000,%{}A
            -p 0 -n 1 -f json | {"topic":"t","key":"k","value":"a","headers":[{"key":"h","value":"1"},{"key":"h","value":""}],"timestamp":1700000001000,"partition":0,"offset":0}
            -p 2 -n 1 -f json | {"topic":"t","timestamp":5,"partition":2,"offset":0}
            # ours and kcat's meaning, not rpk's
            -p 2 -n 1 -f %T,%K,%S,%V | 5,-1,-1,0
            -p 0 -n 1 -f %h | h=1,h=NULL
            """)
    void consumePrints(String options, String expected) {
        assertThat(succeed("", "topic consume t " + options).strip()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the same meaning
            -k a -z zstd --acks -1 -p -1 | v | a/1/
            --key a | '' | a/0/
            -Zka | '' | a/-1/
            --tombstone -f %k\\x2c%%%v\\n | a,% | a/-1/
            -H a:b -H sig:YWJjZA== -H url:/x?y=z -H at=10:00 | v | /1/a=b,sig=YWJjZA==,url=/x?y=z,at=10:00
            # our meaning
            -H dc:title=Emma -k base64:YQ== | v | a/1/dc:title=Emma
            """)
    void produceStores(String options, String line, String expected) {
        UUID topic = UUID.randomUUID();
        succeed(line + "\n", "topic produce " + topic + " " + options);

        assertThat(succeed("", "consume " + topic + " -n 1 -f %k/%S/%h")).isEqualTo(expected);
    }

    @Test
    void readCommittedHidesAbortedRecordsAndEndsAtAnOpenTransaction() {
        succeed("", "topic create paid -p 1");
        Map<String, Object> config = Map.of("bootstrap.servers", NODE.bootstrap(), "transactional.id", "payer");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            begin(producer, "aborted");
            producer.abortTransaction();
            begin(producer, "kept");
            producer.commitTransaction();
            begin(producer, "open");

            assertThat(succeed("", "consume paid -e -f %s,")).isEqualTo("aborted,kept,open,");
            assertThat(succeed("", "consume paid --read-committed -o :end -f %s,"))
                    .isEqualTo("kept,");
            String member = "consume paid --read-committed -g g -o start -n 1 -f %s";
            assertThat(succeed("", member)).isEqualTo("kept");
            producer.commitTransaction();
            assertThat(succeed("", member)).isEqualTo("open");
        }
    }

    private static void begin(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        var _ = producer.send(new ProducerRecord<>("paid", value));
        producer.flush();
    }
}
