package io.barnabas.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Checks the dependencies between modules and packages. */
@AnalyzeClasses(packages = "io.barnabas", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("cluster")
class ArchitectureTest {

    /** The layers of {@code net}: layer, package, and the packages further down that it may import. */
    private static final NetLayers NET = new NetLayers("""
            assembly    | node            | node.data node.settings node.rules api http metrics health backup schema
                        |                 | share transaction kafka storage config client telemetry security.access
                        |                 | security.login security.quota proto raft tls (root) node.recovery balance offsets
                        |                 | link.report link delay find clock network
                        | node.container  | node.data node.settings text
                        | node.recovery   | node.data node.settings health kafka config client security.access raft (root) topic
                        |                 | text backup
                        | node.data       | node.settings config raft (root)
                        | node.settings   | kafka config security.access security.login text raft frame tls (root)
                        | node.rules      | link.status network
            handlers    | api             | health schema share kafka storage config client telemetry security.access
                        |                 | security.login security.quota text frame (root) balance offsets link.status mirror
                        |                 | delay delay.intake clock
                        | http            | metrics health schema share topic kafka config client manual telemetry
                        |                 | security.access security.login security.quota text proto tls (root) schema.rules
                        |                 | schema.format balance link.status link.message link.failover find security.quota
            services    | metrics         | health balance kafka config client security.access tls link.status link.report network
                        | balance         | kafka config client text (root)
                        | health          | backup kafka config client security.access text link.status link.report network
                        | find            | schema kafka client security.access security.login security.quota text (root)
                        |                 | schema.rules schema.format backup config
                        | backup          | kafka storage config client security.access (root) clock
                        | delay           | topic kafka config client delay.header (root) delay.intake clock
                        | delay.intake    | schema kafka config delay.header text clock
                        | schema          | topic kafka mirror config security.access (root) schema.cache schema.rules
                        |                 | schema.format
                        | share           | topic kafka config client (root)
                        | transaction     | kafka proto (root)
            links       | link            | link.control link.status kafka mirror link.message
                        |                 | link.failover link.sync link.fetch link.reverse security.login text
                        | link.reverse    | link.control link.status topic kafka mirror link.source link.message config
                        |                 | client text link.report (root)
                        | link.failover   | link.control link.status topic kafka mirror compare link.source link.message
                        |                 | client text link.report (root)
                        | link.sync       | link.status kafka mirror compare link.source storage config client link.report
                        |                 | security.access security.quota text (root)
                        | link.control    | kafka mirror link.source link.message client text link.report (root)
                        | link.fetch      | link.status topic kafka mirror compare link.source config client link.report (root)
                        |                 | clock
                        | link.status     | kafka config client text link.report link.source
            topics      | topic           | kafka storage config client (root)
            connections | kafka           | config client telemetry security.access security.login security.quota text
                        |                 | proto frame tls (root) offsets link.report link.message clock network
            copies      | mirror          | compare config client text (root)
                        | compare         | client (root)
                        | link.source     | client link.report (root)
                        | link.message    | client
            support     | storage         | config (root)
                        | offsets         | (root)
                        | config          | security.login text
                        | network         | proto raft (root)
                        | clock           | client
                        | client          | text schema.format
                        | delay.header    | text
                        | manual          |
                        | telemetry       |
                        | link.report     |
            security    | security.access | text (root)
                        | security.login  | text tls (root)
                        | security.quota  | text (root)
            values      | text            | schema.format
                        | proto           |
            transport   | raft            | frame tls (root)
                        | frame           |
                        | tls             | (root)
                        | (root)          |
            registry    | schema.cache    | schema.rules schema.format
                        | schema.rules    | schema.format
                        | schema.format   |
            """);

    /** RocksDB's own words, which are the same everywhere. */
    private static final Set<String> OWN_WORDS = Set.of("io.barnabas.log.index.LogIndex.isLocked");

    @ArchTest
    static final ArchRule metadataStandsAlone = noClasses()
            .that()
            .resideInAPackage("io.barnabas.metadata..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.barnabas.log..", "io.barnabas.net..", "io.barnabas.cli..", "io.netty..", "org.apache.kafka..")
            .because("the metadata quorum knows Ratis and its own rules; net puts the parts together");

    @ArchTest
    static final ArchRule logStandsAlone = noClasses()
            .that()
            .resideInAPackage("io.barnabas.log..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.barnabas.metadata..",
                    "io.barnabas.net..",
                    "io.barnabas.cli..",
                    "io.netty..",
                    "org.apache.kafka.clients..",
                    "org.apache.kafka.common.message..",
                    "org.apache.kafka.common.requests..")
            .because("a partition knows records and bytes, not requests; handlers in net translate");

    private static final String MAY_ERASE = String.join("|", """
            AbortedTransactions CleanShutdown CleanedOffset DeferredFiles DirectSegmentFiles
            EvictionFiles FileRoom FilterFile IndexStore JournalFiles LogDirectory LogFilters LogSalvage
            PlaceScan ProducerFile ProducerSnapshot Replacement ReplicaCopy ReserveFile ScratchSegment Segment
            SegmentFile SegmentList SegmentRecovery SegmentSwap SwapRecovery TruncatedRecords
            """.strip().split("\\s+"));

    @ArchTest
    static final ArchRule filesAreErasedInKnownPlaces = noClasses()
            .that()
            .resideInAPackage("io.barnabas.log..")
            .and()
            .haveNameNotMatching(".*\\.(" + MAY_ERASE + ")(\\$.*)?")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "a file is deleted or truncated",
                    access -> access.getTarget()
                            .getFullName()
                            .matches(".*\\.(Files|Utils|FileChannel|SegmentFiles?)\\.(delete|truncate).*")))
            .because("records are erased only for a checked reason; see docs/contribute/decisions/erasing-records.md");

    /** Classes that load batches or decode records without {@code RecordReader}. Remove entries; add none. */
    private static final String READ_RECORDS = String.join(
            "|",
            // Serve stored batches to clients.
            "PartitionFetcher|ProduceHandler|ShareReader",
            // Streams records on the four threads of the key search, and checks their CRCs.
            "BatchScanner",
            // Stream the batches of another cluster or of a backup, also in commands.
            "RecordTally|BatchCut");

    @ArchTest
    static final ArchRule theNodeHasOneRecordReader = onlyTheTopicPackageCalls(
                    READ_RECORDS,
                    "(PartitionReplica\\.read(Async|Below)?|PartitionReader\\.read|DecompressionBudget\\.read|RecordStream\\.open"
                            + "|(\\.|Memory|Abstract)Records\\.records|RecordBatch\\.(streamingI|i)terator)")
            .because(
                    "RecordReader limits memory and decompression, and tells the end of a read from the end of the log");

    /** Classes that append or build batches without {@code RecordWriter} and {@code OutgoingBatch}. Add none. */
    private static final String WRITE_RECORDS = String.join(
            "|",
            // Append to the local leader, on conditions that a Produce request cannot express.
            "ProduceHandler|ScheduleLog|BatchAppends",
            // Need exact sequence numbers or offsets.
            "Target|LostWriter|Batch",
            // Write for a user.
            "RecordsPage");

    @ArchTest
    static final ArchRule theNodeHasOneRecordWriter = onlyTheTopicPackageCalls(
                    WRITE_RECORDS,
                    "(PartitionReplica\\.append|ProduceRequestData\\.<init>|MemoryRecords\\.(with\\w+|builder))")
            .because("RecordWriter and OutgoingBatch keep a write within the destination's max.message.bytes");

    private static ArchRule onlyTheTopicPackageCalls(String exceptions, String methods) {
        return noClasses()
                .that()
                .resideInAPackage("io.barnabas.net..")
                .and()
                .resideOutsideOfPackage("io.barnabas.net.topic")
                .and()
                .haveNameNotMatching(".*\\.(" + exceptions + ")(\\$.*)?")
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "the target is " + methods,
                        access -> access.getTarget().getFullName().matches("[^(]*" + methods + "\\(.*")));
    }

    /** Classes that may read the system clock. Add none that deletes or expires data, or stamps it for another node. */
    private static final String READ_SYSTEM_CLOCK = String.join(
            "|",
            // Derive the other times from it.
            "ClusterClock|MonotonicTime",
            // Compares it with those of other nodes.
            "NetworkMonitor",
            // Must agree with TLS, which checks certificates by the system clock.
            "Authority|Certificates|RenewedContext|EncryptedListeners",
            // Run before the node reaches other nodes, or in commands.
            "StoredMetadata|QuorumRecovery|NodeRecovery|AbsentNodes|Rejoin|ReplicaSalvage|FinalComparison",
            // Name, show or compare local times.
            "SetAsideStore|SetAsideCleaner|SetAsideRequests|DivisionStatus|LocalDivision|GuardedStore|StorageSetup|ValuesPage",
            // Remove the tombstones of the view __consumer_offsets, and unfinished uploads, which are then repeated.
            "GroupStore|DirectoryStore");

    @ArchTest
    static final ArchRule nodesUseTheClustersTime = noClasses()
            .that()
            .resideInAnyPackage("io.barnabas.metadata..", "io.barnabas.log..", "io.barnabas.net..")
            .and()
            .haveNameNotMatching(".*\\.(" + READ_SYSTEM_CLOCK + ")(\\$.*)?")
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe(
                            "the system clock is read",
                            access -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            "java.lang.System.currentTimeMillis.*|java.time.\\w+.(now|system|systemUTC|systemDefaultZone)\\(.*"
                                                    + "|java.util.Date.<init>\\(\\)|.*.checkValidity\\(\\)|.*.utils.Time.SYSTEM")))
            .because("a node's clock may be wrong; see docs/contribute/decisions/cluster-time.md");

    @ArchTest
    static final ArchRule netDoesNotKnowTheCli = noClasses()
            .that()
            .resideInAPackage("io.barnabas.net..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.barnabas.cli..", "io.barnabas.chaos..")
            .because("arrows point from cli to net");

    @ArchTest
    static void netImportsOnlyWhatTheTableAllows(JavaClasses classes) {
        assertThat(NET.violations(classes))
                .as("move the code to a lower layer, or allow the import in the table if it points down")
                .isEmpty();
        assertThat(NET.upwardImports()).as("imports that point up in the table").isEmpty();
    }

    @ArchTest
    static void thePictureShowsTheLayersOfTheTable(JavaClasses unused) throws IOException {
        List<String> picture = Files.readAllLines(Path.of("../docs/contribute/architecture.md")).stream()
                .filter(line -> line.matches("\\| [a-z]+ +\\|.*"))
                .map(line -> line.split("\\|", -1))
                .map(cells -> (cells[1] + cells[2]).strip().replaceAll(" +", " "))
                .toList();

        assertThat(picture).isEqualTo(NET.layers());
    }

    @ArchTest
    static final ArchRule theCliUsesTheProtocol = noClasses()
            .that()
            .resideInAPackage("io.barnabas.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.barnabas.metadata..", "io.barnabas.log..", "io.barnabas.net.kafka..", "io.barnabas.net.api..")
            .because("commands talk to a cluster as any Kafka client does");

    @ArchTest
    static final ArchRule packagesHaveNoCycles = slices().matching("io.barnabas.(**)")
            .should()
            .beFreeOfCycles()
            .because("a package that needs another is not needed by it");

    @ArchTest
    static final ArchRule onlyTheRootKnowsAllCommands = noClasses()
            .that()
            .resideInAPackage("io.barnabas.cli.*..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.barnabas.cli")
            .because("what commands share is in io.barnabas.cli.shared");

    @ArchTest
    static final ArchRule rulesArePure = classes()
            .that()
            .resideInAPackage("..rules..")
            .should()
            .onlyDependOnClassesThat()
            .resideOutsideOfPackages(
                    "java.util.concurrent..",
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.net..",
                    "org.slf4j..",
                    "org.apache.ratis..",
                    "org.rocksdb..",
                    "io.netty..")
            .because("decisions are replayed exactly; threads, files and time belong to their callers");

    @ArchTest
    static final ArchRule noDecisionHangsOnAMessage = methods()
            .should(searchNoMessages())
            .because("the system and the JVM speak the language of the machine; ask for the exception's type or code");

    /** The text of an exception is compared where a method takes it and searches a text. */
    private static ArchCondition<JavaMethod> searchNoMessages() {
        Set<String> searches = Set.of("contains", "matches");
        return new ArchCondition<>("not search the messages of exceptions") {
            @Override
            public void check(JavaMethod method, ConditionEvents events) {
                boolean takes = method.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getName().equals("getMessage")
                                && call.getTargetOwner().isAssignableTo(Throwable.class));
                boolean searched = method.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> call.getTargetOwner().isEquivalentTo(String.class)
                                && searches.contains(call.getName()));
                if (takes
                        && searched
                        && !OWN_WORDS.contains(method.getFullName().replaceAll("\\(.*", ""))) {
                    events.add(SimpleConditionEvent.violated(method, method.getFullName() + " searches a message"));
                }
            }
        };
    }
}
