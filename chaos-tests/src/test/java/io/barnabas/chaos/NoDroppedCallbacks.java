package io.barnabas.chaos;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import java.util.stream.IntStream;

/** Finds statements that add a callback to a future, and ignore the resulting future. */
final class NoDroppedCallbacks extends ArchCondition<JavaClass> {
    private static final String FUTURES = "java/util/concurrent/Complet(ableFuture|ionStage)";
    private static final String CALLBACKS = "(then|whenComplete|handle|runAsync|supplyAsync).*";

    NoDroppedCallbacks() {
        super("not drop the future of a callback");
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        if (type.getMethodCallsFromSelf().stream()
                .noneMatch(call -> call.getName().matches(CALLBACKS))) {
            return;
        }
        try (InputStream bytes = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            ClassFile.of().parse(bytes.readAllBytes()).methods().stream()
                    .filter(method -> method.code()
                            .filter(NoDroppedCallbacks::dropsCallback)
                            .isPresent())
                    .forEach(method -> events.add(
                            SimpleConditionEvent.violated(type, type.getName() + "." + method.methodName())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean dropsCallback(CodeModel code) {
        List<Instruction> all = code.elementStream()
                .filter(Instruction.class::isInstance)
                .map(Instruction.class::cast)
                .toList();
        return IntStream.range(1, all.size())
                .anyMatch(i -> all.get(i).opcode() == Opcode.POP
                        && all.get(i - 1) instanceof InvokeInstruction call
                        && call.owner().asInternalName().matches(FUTURES)
                        && call.name().stringValue().matches(CALLBACKS));
    }
}
