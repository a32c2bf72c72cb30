package io.barnabas.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath;
import com.tngtech.archunit.junit.AnalyzeClasses;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.annotation.Testable;

/**
 * Checks that every test of every module runs in one of the tiers, and that the first tier stays short. Reads the compiled
 * tests of the other modules, so they must be part of the build ({@code -am}).
 */
@Tag("cluster")
class TestTiersTest {

    private static final Path ROOT = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    private static final Set<String> LATER_TIERS = Set.of("cluster", "long", "manual");
    private static final Set<String> KNOWN_TAGS = Set.of("cluster", "long", "manual", "search", "single-faults");

    /** The calls that start a Raft server, replicas, a node or the distribution, as the beginnings of their full names. */
    private static final List<String> STARTS = List.of(
            "org.apache.ratis.server.RaftServer.newBuilder(",
            "io.barnabas.metadata.RatisMetadataQuorum.open(",
            "io.barnabas.log.LocalHosts.<init>(",
            "io.barnabas.net.node.Node.start(",
            "io.barnabas.net.node.Node.runForeground(",
            "io.barnabas.net.node.TestCluster.start(",
            "io.barnabas.net.node.TestCluster.startAll(",
            "io.barnabas.net.node.TestCluster.launch(",
            "io.barnabas.cli.ClusterFixture.",
            "io.barnabas.cli.Shell.<init>(",
            "io.barnabas.cli.local.LocalCluster.start(",
            "io.barnabas.testkit.ClusterBuilder.start(",
            "io.barnabas.testkit.ClusterBuilder.shared(",
            "io.barnabas.testkit.ClusterExtension.",
            "io.barnabas.chaos.run.AttackRun.",
            "io.barnabas.chaos.manual.site.Site.machine(");

    /**
     * The tests of the first tier that may do so. {@code KilledLeaderTest} takes three real nodes through a kill,
     * {@code ReleaseDataTest} opens the files of the first release, {@code PartitionReplicationTest} replicates without a
     * node, and the starts of {@code LocalClusterTest} fail at once.
     */
    private static final Set<String> END_TO_END =
            Set.of("KilledLeaderTest", "ReleaseDataTest", "PartitionReplicationTest", "LocalClusterTest");

    private record Module(String name, boolean runsFailsafe, JavaClasses classes) {

        /** Returns the top-level classes that have tests, also in nested classes. */
        Stream<JavaClass> testClasses() {
            return classes.stream()
                    .filter(TestTiersTest::hasTests)
                    .map(TestTiersTest::outermost)
                    .distinct();
        }

        /** Returns the test classes that start nodes, themselves or through helpers. */
        Stream<JavaClass> startingNodes() {
            Set<JavaClass> starting = new HashSet<>();
            int known;
            do {
                known = starting.size();
                for (JavaClass type : classes) {
                    if (calls(type, STARTS)
                            || type.getAccessesFromSelf().stream()
                                    .anyMatch(access -> starting.contains(outermost(access.getTargetOwner())))) {
                        starting.add(outermost(type));
                    }
                }
            } while (starting.size() > known);
            return testClasses().filter(starting::contains);
        }
    }

    private static final List<Module> MODULES = new ArrayList<>();

    @BeforeAll
    static void readTheCompiledTests() throws IOException {
        String parent = Files.readString(ROOT.resolve("pom.xml"));
        for (String name :
                MODULE.matcher(parent).results().map(found -> found.group(1)).toList()) {
            Path module = ROOT.resolve(name);
            // The module that runs the first tier is built after this one.
            if (Files.isDirectory(module.resolve("src/test/java")) && !module.endsWith("first-tier")) {
                MODULES.add(new Module(
                        name,
                        Files.readString(module.resolve("pom.xml")).contains("maven-failsafe-plugin"),
                        read(module.resolve("target/test-classes"))));
            }
        }
        assertThat(MODULES)
                .isNotEmpty()
                .allSatisfy(module -> assertThat(module.testClasses())
                        .as("the compiled tests of %s; build with -am", module.name())
                        .isNotEmpty());
    }

    /** Of the libraries only JUnit's annotations are needed; reading the others would take most of the time. */
    private static JavaClasses read(Path directory) {
        return ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(true);
            configuration.setClassResolver(SelectedClassResolverFromClasspath.class);
            configuration.setClassResolverArguments("org.junit");
            return new ClassFileImporter().importPath(directory);
        });
    }

    @Test
    void mavenFindsEveryTestClassByItsName() {
        for (Module module : MODULES) {
            assertThat(module.testClasses()
                            .map(JavaClass::getSimpleName)
                            .filter(name -> !name.endsWith("Test") && !(module.runsFailsafe() && name.endsWith("IT"))))
                    .as(
                            "classes in %s that Maven would not run; rename them to *Test, or to *IT where the POM has Failsafe",
                            module.name())
                    .isEmpty();
        }
    }

    /** The first tier compiles only src/test. */
    @Test
    void exactlyTheTestsOfTheLaterTiersAreInSrcIt() {
        for (Module module : MODULES) {
            Path later = ROOT.resolve(module.name()).resolve("src/it/java");
            assertThat(module.testClasses()
                            .filter(type ->
                                    Files.exists(later.resolve(type.getName().replace('.', '/') + ".java"))
                                            != tags(type).anyMatch(LATER_TIERS::contains))
                            .map(JavaClass::getName))
                    .as("classes in src/it without the tag of a later tier, which never run, or in src/test with one")
                    .isEmpty();
        }
    }

    @Test
    void junitFindsEveryNestedTestClass() {
        assertThat(allClasses()
                        .filter(type -> hasTests(type) && !type.isTopLevelClass())
                        .filter(type -> !(type.isInnerClass() && type.isAnnotatedWith(Nested.class))))
                .as("nested classes with tests that are static or lack @Nested")
                .isEmpty();
    }

    @Test
    void noTestIsDisabledOrHasATagOfNoTier() {
        assertThat(allClassesAndMethods().filter(member -> member.isAnnotatedWith(Disabled.class)))
                .as("disabled tests")
                .isEmpty();
        assertThat(allClassesAndMethods().flatMap(TestTiersTest::tags).distinct())
                .as("the tags in use")
                .containsExactlyInAnyOrderElementsOf(KNOWN_TAGS);
    }

    @Test
    void onlyTheEndToEndTestsStartNodesInTheFirstTier() {
        assertThat(MODULES.stream()
                        .flatMap(Module::startingNodes)
                        .filter(type -> tags(type).noneMatch(LATER_TIERS::contains))
                        .map(JavaClass::getSimpleName))
                .as("a test class that starts nodes needs @Tag(\"cluster\"), so that mvn verify stays short")
                .containsExactlyInAnyOrderElementsOf(END_TO_END);
    }

    @Test
    void everyClassWithSmallBoundsAlsoRunsWithTheFullOnes() {
        assertThat(allClasses()
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call -> call.getTarget().getFullName().contains(".Seeds.bound(")))
                        .map(TestTiersTest::outermost))
                .as("a test that calls Seeds.bound needs @Tag(\"search\")")
                .isNotEmpty()
                .allMatch(type -> Stream.concat(
                                tags(type), type.getMethods().stream().flatMap(TestTiersTest::tags))
                        .anyMatch("search"::equals));
    }

    @Test
    void noTestDrawsItsOwnSeed() {
        List<String> unseeded = List.of(
                "java.util.Random.<init>()",
                "java.util.SplittableRandom.<init>()",
                "java.util.concurrent.ThreadLocalRandom.",
                "java.util.random.RandomGenerator.getDefault(",
                "java.lang.Math.random(");
        assertThat(allClasses().filter(type -> calls(type, unseeded)).map(JavaClass::getSimpleName))
                .as("a test takes its seeds from Seeds, so that every build has the same result")
                .isEmpty();
        assertThat(calls(new ClassFileImporter().importClass(OwnPorts.class), unseeded))
                .as("the check finds such a call")
                .isTrue();
    }

    /** After a renaming, the check above would miss the tests that use the new name. */
    @Test
    void theListOfStartsIsCurrent() {
        assertThat(STARTS)
                .allMatch(start -> allClasses().anyMatch(type -> calls(type, List.of(start))), "is called by a test");
    }

    private static boolean calls(JavaClass type, List<String> starts) {
        return type.getAccessesFromSelf().stream()
                .map(access -> access.getTarget().getFullName())
                .anyMatch(target -> starts.stream().anyMatch(target::startsWith));
    }

    private static boolean hasTests(JavaClass type) {
        return !type.getModifiers().contains(JavaModifier.ABSTRACT)
                && (type.isAnnotatedWith(AnalyzeClasses.class)
                        || type.getAllMethods().stream()
                                .anyMatch(method -> method.isMetaAnnotatedWith(Testable.class)));
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(TestTiersTest::outermost).orElse(type);
    }

    private static Stream<String> tags(HasAnnotations<?> member) {
        Optional<Tags> several = member.tryGetAnnotationOfType(Tags.class);
        return several.map(tags -> Arrays.stream(tags.value()))
                .orElseGet(() -> member.tryGetAnnotationOfType(Tag.class).stream())
                .map(Tag::value);
    }

    private static Stream<JavaClass> allClasses() {
        return MODULES.stream().flatMap(module -> module.classes().stream());
    }

    private static Stream<HasAnnotations<?>> allClassesAndMethods() {
        return Stream.concat(allClasses(), allClasses().flatMap(type -> type.getMethods().stream()));
    }
}
