package io.barnabas.chaos;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.util.Set;

/** Finds methods that search or compare the text of an error or an advice, wherever that text was taken. */
final class NoDecisionsByMessage extends ArchCondition<JavaClass> {
    private static final Set<String> ALLOWED = Set.of(
            // The operating system, Ratis and Kafka's client give only a text.
            "log.rules.SpaceLimits.isLackOfSpace",
            "metadata.LeaderRequests.isStuck",
            "cli.shared.Failures.isBareLimit",
            // These only choose how a message is printed.
            "cli.follow.Following.say",
            "cli.shared.Advice.complete",
            "net.broker.objectstore.S3Errors.withServerMessage",
            "net.common.compare.rules.Difference.isNumber",
            // These reasons are codes.
            "cli.restore.Report.shortfall",
            "metadata.ResultCodec.reason");

    private final MessageFlow flow = new MessageFlow();

    NoDecisionsByMessage() {
        super("not decide by the text of an error");
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        try (InputStream bytes = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            flow.add(ClassFile.of(
                            ClassFile.DebugElementsOption.DROP_DEBUG, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS)
                    .parse(bytes.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void finish(ConditionEvents events) {
        flow.searchingMethods().stream()
                .filter(method -> !ALLOWED.contains(method.substring("io.barnabas.".length())))
                .forEach(method -> events.add(SimpleConditionEvent.violated(method, method + " searches a message")));
    }
}
