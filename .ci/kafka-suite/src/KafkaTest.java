import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.test.api.ClusterTestDefaults;
import org.apache.kafka.common.test.api.ClusterTests;

/** A test method of Kafka's with {@code @ClusterTest}, and the cluster that it asks for: the first, if it names several. */
record KafkaTest(Method method, Shape shape) {

    String name() {
        return method.getDeclaringClass().getSimpleName() + "#" + method.getName();
    }

    /** Finds the tests in the test jars of a directory. Those that need the same cluster follow each other. */
    static List<KafkaTest> find(Path lib, TestList leftOut) throws IOException, ClassNotFoundException {
        List<KafkaTest> tests = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "*-test.jar")) {
            for (Path jar : jars) {
                for (String name : classesWithClusters(jar)) {
                    if (!leftOut.has(name.substring(name.lastIndexOf('.') + 1))) {
                        tests.addAll(of(Class.forName(name, false, KafkaTest.class.getClassLoader())));
                    }
                }
            }
        }
        tests.removeIf(test -> leftOut.has(test.name()));
        tests.sort(Comparator.comparing((KafkaTest test) -> test.shape().toString())
                .thenComparing(KafkaTest::name));
        return tests;
    }

    /** Looks at the bytes, since many other test classes cannot be loaded without further libraries. */
    private static List<String> classesWithClusters(Path jar) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches("[^$]*Test\\.class")
                        && new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.ISO_8859_1)
                                .contains("test/api/ClusterTest;")) {
                    names.add(entry.getName().replace(".class", "").replace('/', '.'));
                }
            }
        }
        return names;
    }

    private static List<KafkaTest> of(Class<?> type) {
        List<KafkaTest> tests = new ArrayList<>();
        for (Method method : type.getDeclaredMethods()) {
            ClusterTests several = method.getAnnotation(ClusterTests.class);
            ClusterTest test = several == null ? method.getAnnotation(ClusterTest.class) : several.value()[0];
            if (test != null) {
                tests.add(new KafkaTest(method, Shape.of(type.getAnnotation(ClusterTestDefaults.class), test)));
            }
        }
        return tests;
    }
}
