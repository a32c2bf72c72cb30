package io.barnabas.net.admin.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.RemoteStatus;
import io.barnabas.log.RemoteStatus.Cause;
import io.barnabas.net.admin.report.StorageCondition.Backup;
import io.barnabas.net.admin.report.StorageCondition.Method;
import io.barnabas.net.admin.report.StorageCondition.Requests;
import io.barnabas.net.admin.report.StorageReport.Finding;
import io.barnabas.net.admin.report.StorageReport.Severity;
import io.barnabas.net.common.text.CatchUp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

class StorageReportTest {

    private static final short VERSION = ReplicaCondition.FIRST_VERSION;
    private static final StorageCondition NODE = node(Optional.empty());

    @Test
    void conditionsSurviveTheWire() {
        RemoteCondition partition = new RemoteCondition(
                1,
                2,
                3,
                new RemoteStatus(4, 5, 6, 7, 8, Cause.READ_FAILURE, Optional.of("Störung"), Optional.of("weg"), true));
        StorageCondition node =
                node(Optional.of(new Backup(9, Optional.of("denied"), List.of("topics/a/1.0/", "topics/b/2.0/"))));

        StorageReport report = StorageReport.of(Map.of(1, response(node, 0, List.of(partition), VERSION)));

        assertThat(report.nodes()).containsExactly(Map.entry(1, node));
        assertThat(report.partitions().values()).containsExactly(new StorageReport.Led(1, partition));
    }

    @Test
    void aResponseWithoutTaggedFieldsShowsNothing() {
        StorageReport report = StorageReport.of(Map.of(
                1, response(NODE, 0, List.of(troubled(Cause.PAUSED, "paused", false)), (short) 1)));

        assertThat(report.url()).isEmpty();
        assertThat(report.partitions()).isEmpty();
    }

    @Test
    void oneCauseInAThousandPartitionsIsOneFinding() {
        List<RemoteCondition> failing = IntStream.range(0, 500)
                .mapToObj(i -> troubled(Cause.STORE_FAILURE, "object " + i + ": access denied", false))
                .toList();

        StorageReport report = StorageReport.of(
                Map.of(1, response(NODE, 0, failing, VERSION), 3, response(NODE, 500, failing, VERSION)));

        assertThat(report.findings())
                .extracting(Finding::text)
                .containsExactly("Remote storage is failing for orders:0 and 999 more partitions, led by nodes 1,"
                        + " 3: object 0: access denied.");
        assertThat(report.totals()).isEqualTo(new StorageReport.Totals(1_000, 0, 1_000, 3_000, 5_000, 7_000, 8));
        assertThat(report.requests(Method.GET)).isEqualTo(new Requests(8, 10, 12));
    }

    @Test
    void lateUploadsSayWhenTheyWillHaveCaughtUp() {
        List<RemoteCondition> late = List.of(troubled(Cause.SLOW_UPLOADS, "late", false));

        assertThat(StorageReport.of(Map.of(1, response(NODE, 0, late, VERSION))).findings())
                .singleElement()
                .extracting(Finding::text)
                .asString()
                .endsWith(" to upload; about 3 minutes left).");
    }

    @Test
    void refusedProducersComeFirstAndAPauseLast() {
        List<RemoteCondition> partitions = List.of(
                troubled(Cause.PAUSED, "paused", false),
                troubled(Cause.OPEN_TRANSACTION, "open", false),
                troubled(Cause.OPEN_TRANSACTION, "takes no records", true));
        StorageCondition controller = node(Optional.of(new Backup(0, Optional.of("denied"), List.of())));

        List<Finding> findings = StorageReport.of(Map.of(1, response(controller, 0, partitions, VERSION)))
                .findings();

        assertThat(findings)
                .extracting(Finding::severity)
                .containsExactly(Severity.ERROR, Severity.WARNING, Severity.NOTE);
        assertThat(findings.getFirst().text()).contains("orders:2", "writes are rejected in 1: takes no records");
        assertThat(findings.get(1).text()).isEqualTo("The metadata backup is failing: denied.");
    }

    @Test
    void aNodeThatCannotSeeUploadsIsNamedWithTheCause() {
        StorageCondition blind =
                node(Optional.empty(), Optional.of(new StorageCondition.Unseen("orders:0", "is it mounted?")));

        StorageReport report = StorageReport.of(Map.of(2, response(blind, 0, List.of(), (short) 4)));

        assertThat(report.findings())
                .extracting(StorageReport.Finding::text)
                .containsExactly(
                        "Node 2 cannot see the uploads of orders:0, and keeps their records on its disk: is it mounted?");
    }

    private static StorageCondition node(Optional<Backup> backup) {
        return node(backup, Optional.empty());
    }

    private static StorageCondition node(Optional<Backup> backup, Optional<StorageCondition.Unseen> unseen) {
        return new StorageCondition(
                "s3://bucket",
                Map.of(
                        Method.PUT,
                        new Requests(1, 2, 3),
                        Method.GET,
                        new Requests(4, 5, 6),
                        Method.LIST,
                        new Requests(7, 8, 0),
                        Method.DELETE,
                        Requests.NONE),
                11,
                backup,
                unseen,
                new CatchUp.Trend(6_000, 1_000, 30_000));
    }

    private static RemoteCondition troubled(Cause cause, String trouble, boolean refuses) {
        return new RemoteCondition(
                1, 2, 3, new RemoteStatus(4, 5, 6, 7, 8, cause, Optional.of(trouble), Optional.empty(), refuses));
    }

    /** Returns a node's response as a client reads it from the wire. */
    private static DescribeLogDirsResponseData response(
            StorageCondition node, int first, List<RemoteCondition> led, short version) {
        DescribeLogDirsTopic topic = new DescribeLogDirsTopic().setName("orders");
        for (RemoteCondition condition : led) {
            DescribeLogDirsPartition described = new DescribeLogDirsPartition()
                    .setPartitionIndex(first + topic.partitions().size())
                    .setPartitionSize(condition.localBytes());
            new ReplicaCondition(Optional.empty(), Optional.empty(), Optional.empty(), 1).addTo(described, version);
            condition.addTo(described, version);
            topic.partitions().add(described);
        }
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData()
                .setResults(
                        List.of(new DescribeLogDirsResult().setLogDir("/data").setTopics(List.of(topic))));
        node.addTo(response, version);
        return new DescribeLogDirsResponseData(MessageUtil.toByteBufferAccessor(response, version), version);
    }
}
