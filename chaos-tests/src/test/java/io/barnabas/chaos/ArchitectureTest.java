package io.barnabas.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchRule;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.seeds.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks the dependencies between modules and packages. */
@AnalyzeClasses(
        packages = "io.barnabas",
        // Else 240 MB stay in the heap, and slow every full collection of the later tests.
        cacheMode = CacheMode.PER_CLASS,
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.OwnSources.class})
class ArchitectureTest {

    /** Leaves out the test helpers of other modules, and generated code. */
    static final class OwnSources implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar")
                    && !location.contains("/io/barnabas/net/testing/")
                    && !location.contains("/proto/");
        }
    }

    /** The layers of {@code net}: layer, package, and the packages of the same layer that it may import. */
    private static final NetLayers NET = new NetLayers("""
            assembly  | node                  | node.recovery node.data node.settings node.rules
                      | node.container        | node.data node.settings
                      | node.recovery         | node.data node.settings
                      | node.data             | node.settings node.rules
                      | node.settings         |
                      | node.rules            |
            features  | feature.share         | feature.console feature.schema
                      | feature.find          | feature.console feature.schema
                      | feature.console       | feature.schema
                      | feature.delay         | feature.schema
                      | feature.table         | feature.schema
                      | feature.schema        |
                      | feature.backup        | feature.copy.batch
                      | feature.copy          | feature.copy.batch
                      | feature.copy.link     | feature.copy.mirror feature.copy.batch
                      | feature.copy.mirror   | feature.copy.batch
                      | feature.copy.batch    |
                      | feature.balance       |
                      | feature.loss          |
                      | feature.tier          |
                      | feature.telemetry     |
                      | feature.events        |
                      | feature.production    |
                      | feature.verify        |
                      | feature.audit         |
                      | feature.clients       |
                      | feature.space         |
                      | feature.undelete      |
            handlers  | broker.extension      | broker.api broker.http broker.metrics broker.health broker.admin
                      | broker.api            | broker.health broker.admin
                      | broker.http           | broker.metrics broker.health
                      | broker.metrics        | broker.health broker.recordio
                      | broker.health         |
                      | broker.admin          |
                      | broker.transaction    |
                      | broker.recordio       |
            broker    | broker.connection     | broker broker.events broker.clients
                      | broker                | broker.offsets broker.network broker.clock broker.events
                      | broker.events         | broker.gossip
                      | broker.gossip         |
                      | broker.objectstore    | broker.offsets
                      | broker.offsets        |
                      | broker.network        |
                      | broker.clock          |
                      | broker.clients        |
            wire      | proto                 |
            security  | broker.security.access | broker.security.login
                      | broker.security.login |
                      | broker.security.quota |
            transport | raft                  | frame tls (root)
                      | frame                 |
                      | tls                   | (root)
                      | (root)                |
            protocol  | admin                 | admin.health admin.message admin.field
                      | admin.health          | admin.report admin.field
                      | common.rules          | admin.report
                      | admin.report          | admin.message admin.field
                      | admin.message         |
                      | admin.field           |
            common    | common.compare        | common.kafkaclient common.text
                      | common.config         | common.text
                      | common.file           |
                      | common.kafkaclient    |
                      | common.record         | common.text
                      | common.schedule       | common.text
                      | common.security       | common.text
                      | common.text           |
            registry  | schema.cache          | schema.rules schema.format
                      | schema.rules          | schema.format
                      | schema.format         |
            """);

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

    @ArchTest
    static final ArchRule onlyCertificatesNeedTheSignedJars = noClasses()
            .that()
            .resideOutsideOfPackages("io.barnabas.net.tls..", "io.barnabas.net.common.security..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.bouncycastle..")
            .because(
                    "Java verifies a signed jar at its first use, and no thread of the node can load a class meanwhile;"
                            + " on a busy machine, the other nodes then miss its heartbeats");

    private static final String MAY_ERASE = String.join("|", """
            AbortedTransactions CleanShutdown OffsetFile DeferredFiles DirectSegmentFiles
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
            .accessTargetWhere(accessTo(
                    "a file is deleted or truncated",
                    ".*\\.(Files|Utils|FileChannel|SegmentFiles?)\\.(delete|truncate).*"))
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
    static final ArchRule theNodeHasOneRecordReader = onlyRecordIoCalls(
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
            "TargetTopic|LostWriter|OffsetsBatch",
            // Write for a user.
            "RecordsPage");

    @ArchTest
    static final ArchRule theNodeHasOneRecordWriter = onlyRecordIoCalls(
                    WRITE_RECORDS,
                    "(PartitionReplica\\.append|ProduceRequestData\\.<init>|MemoryRecords\\.(with\\w+|builder))")
            .because("RecordWriter and OutgoingBatch keep a write within the destination's max.message.bytes");

    private static ArchRule onlyRecordIoCalls(String exceptions, String methods) {
        return noClasses()
                .that()
                .resideInAPackage("io.barnabas.net..")
                .and()
                .resideOutsideOfPackage("io.barnabas.net.broker.recordio")
                .and()
                .haveNameNotMatching(".*\\.(" + exceptions + ")(\\$.*)?")
                .should()
                .accessTargetWhere(accessTo("the target is " + methods, "[^(]*" + methods + "\\(.*"));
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
            .accessTargetWhere(accessTo(
                    "the system clock is read",
                    "java.lang.System.currentTimeMillis.*|java.time.\\w+.(now|system|systemUTC|systemDefaultZone)\\(.*"
                            + "|java.util.Date.<init>\\(\\)|.*.checkValidity\\(\\)|.*.utils.Time.SYSTEM"))
            .because(
                    "a node's clock may be wrong; see docs/contribute/decisions/replication.md#nodes-use-the-clusters-time");

    @ArchTest
    static final ArchRule onlyTheConverterLoadsIceberg = noClasses()
            .that()
            .resideOutsideOfPackages("io.barnabas.tables..", "io.barnabas.chaos..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.barnabas.tables..", "org.apache.iceberg..", "org.apache.parquet..")
            .because("a table must not be able to harm a node, so its libraries run in another process");

    @ArchTest
    static final ArchRule theConverterOnlyReadsTheLog = noClasses()
            .that()
            .resideInAPackage("io.barnabas.tables..")
            .and()
            .doNotHaveSimpleName("Stores")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.barnabas.net.broker..", "io.barnabas.metadata..", "org.apache.hadoop..")
            .because("Stores opens the log's objects for reading only, and no other class may open a store");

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
    static final ArchRule aFeatureReceivesWhatItNeeds = noClasses()
            .that()
            .resideInAPackage("io.barnabas.net.feature..")
            .and()
            .doNotImplement(Feature.class)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Broker.class)
            .because("a class takes BrokerView, PeerAccess or ReplicaAccess, and each further part by itself");

    private static DescribedPredicate<JavaAccess<?>> accessTo(String description, String target) {
        Predicate<String> matches = Pattern.compile(target).asMatchPredicate();
        // Most targets have many accesses.
        Map<String, Boolean> known = new HashMap<>();
        return DescribedPredicate.describe(
                description, access -> known.computeIfAbsent(access.getTarget().getFullName(), matches::test));
    }

    @ArchTest
    static final ArchRule tagsAreDeclaredInTheTables = noClasses()
            .that()
            .haveNameNotMatching("io.barnabas.net.admin.(AdminApis|field.Tags)")
            .should()
            .accessTargetWhere(accessTo("a tag is created", "io.barnabas.net.admin.field.Tag.<init>.*"))
            .because("AdminApis lists the admin requests, and Tags the other tagged fields");

    @ArchTest
    static final ArchRule onlyTagsTouchTaggedFields = noClasses()
            .that()
            .haveNameNotMatching("io.barnabas.net.admin.field.Tag")
            .should()
            .accessTargetWhere(accessTo(
                    "tagged fields are read or written", ".*\\.(unknownTaggedFields\\(\\)|RawTaggedField\\..*)"))
            .because("a field without a Tag is missing from the tables, and from the golden messages");

    /** These timers belong to one connection, and end with it. */
    private static final String CONNECTION_TIMERS = "io.barnabas.net.raft.(HeartbeatSender|StallWatch)";

    @ArchTest
    static final ArchRule periodicTasksUseTheRunner = noClasses()
            .that()
            .resideInAnyPackage("io.barnabas.metadata..", "io.barnabas.log..", "io.barnabas.net..")
            .and()
            .haveNameNotMatching(CONNECTION_TIMERS)
            .should()
            .accessTargetWhere(
                    accessTo(
                            "a periodic executor is created or used",
                            ".*\\.(scheduleAtFixedRate|scheduleWithFixedDelay|new\\w*Scheduled\\w+|ScheduledThreadPoolExecutor.<init>)\\(.*|java.util.Timer\\..*"))
            .because("an executor drops a periodic task at its first exception; TaskRunner retries it and reports it");

    /** The packages of Kafka and Ratis that are no public API, by their own names. */
    private static final String INTERNAL =
            "(?!io\\.barnabas\\.).*\\.(internals?|implementation|generated|shaded)(\\..*)?"
                    + "|org.apache.ratis.*\\.(impl|segmented|leader)|org.apache.parquet.(hadoop|column.page|format).*";

    @ArchTest
    static void everyInternalPackageOfALibraryThatIsUsedIsListed(JavaClasses classes) throws IOException {
        String page = Files.readString(Checkout.file("docs/contribute/library-internals.md"));

        assertThat(classes.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getPackageName())
                        .distinct()
                        .filter(name -> name.matches(INTERNAL))
                        .map(name -> "`" + name.replaceFirst("org.apache.(kafka|ratis).", "") + "`")
                        .distinct())
                .isNotEmpty()
                .allMatch(page::contains, "is listed in library-internals.md");
    }

    @ArchTest
    static final ArchRule theCliUsesTheProtocol = noClasses()
            .that()
            .resideInAPackage("io.barnabas.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.barnabas.metadata..",
                    "io.barnabas.log..",
                    "io.barnabas.net.broker",
                    "io.barnabas.net.broker.connection..",
                    "io.barnabas.net.broker.api..")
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
            .resideInAnyPackage("..rules..", "io.barnabas.net.admin.message..")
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
    static final ArchRule noDecisionHangsOnAMessage = classes()
            .that()
            .resideInAnyPackage("io.barnabas.metadata..", "io.barnabas.log..", "io.barnabas.net..", "io.barnabas.cli..")
            .and()
            .resideOutsideOfPackage("io.barnabas.cli.bench..")
            .should(new NoDecisionsByMessage())
            .because("the system and the JVM speak the language of the machine; ask for the exception's type or code");

    @ArchTest
    static final ArchRule nodesDropNoCallback = classes()
            .that()
            .resideInAnyPackage("io.barnabas.metadata..", "io.barnabas.log..", "io.barnabas.net..")
            .should(new NoDroppedCallbacks())
            .because("the dropped future would hide the callback's exception; use io.barnabas.tasks.Callbacks");

    @ArchTest
    static final ArchRule onlyTheReplayKnowsOldFeatureLevels = noClasses()
            .that()
            .resideOutsideOfPackage("io.barnabas.metadata.rules..")
            .and()
            .doNotHaveSimpleName("UpgradeWait")
            .should()
            .accessFieldWhere(DescribedPredicate.describe(
                    "it is a feature that the previous release has",
                    access -> access.getTargetOwner().isEquivalentTo(FeatureLevels.Feature.class)
                            && FeatureLevels.Feature.valueOf(access.getName()).level() <= FeatureLevels.PREVIOUS))
            .because("no node serves below FeatureLevels.PREVIOUS, so delete the check and its fallback");
}
