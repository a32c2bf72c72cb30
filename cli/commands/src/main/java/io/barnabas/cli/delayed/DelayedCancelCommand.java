package io.barnabas.cli.delayed;

import io.barnabas.cli.shared.ClientCommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Confirmation;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.admin.message.ScheduleMessages.Entry;
import io.barnabas.net.admin.message.ScheduleMessages.Page;
import io.barnabas.net.admin.message.find.KeyFormat;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.schedule.ScheduleHeaders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Cancels the waiting records of a key. */
@Command(
        name = "cancel",
        description = {
            "Cancel all delayed records with a key that are still waiting for delivery.",
            "The command fails if no such record is waiting."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Examples:", "  barnabas delayed cancel orders --key remind"})
final class DelayedCancelCommand extends ClientCommand implements Runnable {

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "TOPIC", description = "The topic that the records would be delivered to.")
    private String topic;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            required = true,
            description = "The key of the records. Use base64:... for a binary key.")
    private String key;

    /**
     * The result.
     *
     * @param tooLate the records that were due when the cancellation was stored, and may have been delivered
     * @param incomplete whether an open transaction hides records, which the numbers leave out
     */
    private record Document(boolean dryRun, long cancelled, long tooLate, boolean incomplete) {}

    @Override
    public void run() {
        try (Admin admin = cluster.admin()) {
            ScheduleClient schedule = new ScheduleClient(cluster, admin, topic);
            String resolved = schedule.resolve(key);
            Page page = schedule.list(resolved, Integer.MAX_VALUE);
            List<Entry> waiting = page.records();
            if (waiting.isEmpty() && !page.isIncomplete()) {
                print(page, 0);
                throw new CommandFailedException("no record with the key '" + key + "' is waiting for topic '" + topic
                        + "'; 'barnabas delayed list " + topic + "' shows the waiting records");
            }
            if (!confirmation.proceed(() -> preview(admin, page))) {
                print(page, 0);
                return;
            }
            long cancelledMs = cancel(schedule.scheduleTopic(), BytesText.bytes(resolved));
            long tooLate = waiting.stream()
                    .filter(record -> record.position().attemptMs() <= cancelledMs)
                    .count();
            output.messages().println("Cancelled " + Counts.of(waiting.size() - tooLate, "record"));
            if (page.isIncomplete()) {
                output.messages()
                        .println("An open transaction hides the newest records. Hidden records with this"
                                + " key are cancelled too, unless the transaction ended and they became due"
                                + " before the cancellation");
                KeyFormat.AUTO
                        .dumpedBytes(resolved)
                        .ifPresent(binary -> output.messages()
                                .println(
                                        "The key was taken as text. To cancel hidden records with the binary key, use --key "
                                                + BytesText.ofKey(binary)));
            }
            print(page, tooLate);
            if (tooLate > 0) {
                throw new CommandFailedException(Counts.of(tooLate, "record")
                        + " became due before the cancellation, and may have been delivered");
            }
        }
    }

    private List<String> preview(Admin admin, Page page) {
        Set<AclOperation> allowed = cluster.get(admin.describeTopics(
                                List.of(topic), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                        .allTopicNames())
                .values()
                .iterator()
                .next()
                .authorizedOperations();
        if (allowed != null && !allowed.contains(AclOperation.WRITE)) {
            throw new CommandFailedException("this user is not authorized to write to topic '" + topic + "'");
        }
        return List.of("This cancels " + Counts.of(page.records().size(), "waiting record") + " of topic " + topic
                + (page.isIncomplete() ? ", and any records with this key that an open transaction hides." : "."));
    }

    /** Returns the time at which the cancellation was appended, by the clock that decides when records are due. */
    private long cancel(String scheduleTopic, byte[] keyBytes) {
        ProducerRecord<byte[], byte[]> request = new ProducerRecord<>(scheduleTopic, keyBytes, null);
        request.headers().add(ScheduleHeaders.CANCEL, new byte[0]);
        try (Producer<byte[], byte[]> producer = cluster.producer(Map.of(ProducerConfig.ACKS_CONFIG, "all"))) {
            return producer.send(request).get().timestamp();
        } catch (ExecutionException e) {
            throw new CommandFailedException("the cancellation was not acknowledged: " + Failures.line(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted", e);
        }
    }

    private void print(Page page, long tooLate) {
        if (output.isJson()) {
            Output.json(
                    spec.commandLine().getOut(),
                    new Document(
                            confirmation.isDryRun(), page.records().size() - tooLate, tooLate, page.isIncomplete()));
        }
    }
}
