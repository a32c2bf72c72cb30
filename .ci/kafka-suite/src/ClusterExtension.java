import java.util.stream.Stream;
import org.apache.kafka.common.test.ClusterInstance;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** The JUnit extension that runs a {@code @ClusterTest} once, with a running cluster, where Kafka's own would start brokers. */
public final class ClusterExtension implements TestTemplateInvocationContextProvider, ParameterResolver {

    private static volatile ClusterInstance cluster;

    /** Sets the cluster of the next test. JUnit makes the instances of this class. */
    static void handOut(ClusterInstance next) {
        cluster = next;
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        return Stream.of(new TestTemplateInvocationContext() {});
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == ClusterInstance.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster;
    }
}
