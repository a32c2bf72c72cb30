package io.barnabas.chaos;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Follows the text of errors through compiled code: through variables, parameters, results, fields, lambdas and the JDK's calls. It
 * reads each method once, so it misses what a loop carries back, what is added to a collection, and calls of our own interfaces.
 */
final class MessageFlow {
    private static final Pattern MESSAGES = Pattern.compile(
            ".*\\.(get\\w*Message|errorMessage|message|failure|error|problem|reason|advice)|.*/Finding\\.(text|fault)|.*/Event\\.(text|cause|sentence)|.*(Exception|Throwable)\\.toString");
    private static final Pattern SEARCHES = Pattern.compile(
            "java/lang/String\\.(contains|startsWith|endsWith|equals.*|contentEquals|matches|regionMatches|indexOf|hashCode)"
                    + "|java/util/regex/(Pattern|Matcher)\\.(matches|find|lookingAt)|java/util/Objects\\.equals");
    private static final Pattern TEXT_TYPES = Pattern.compile(
            "\\[?Ljava/(lang/(String|StringBuilder|CharSequence|Object)|util/(Optional|List|Set|regex/Matcher|stream/Stream));");

    /** An origin of a value. */
    private sealed interface Origin {}

    private enum Fixed implements Origin {
        MESSAGE,
        /** A constant without letters. Looking for one is formatting. */
        PUNCTUATION
    }

    private record Parameter(String method, int index) implements Origin {}

    private record Result(String method) implements Origin {}

    private record Field(String name) implements Origin {}

    private record Lambda(DirectMethodHandleDesc body, List<Set<Origin>> captured) implements Origin {}

    private record Search(String method, List<Set<Origin>> operands, boolean isEquality) {}

    private final Map<Origin, Set<Origin>> flows = new HashMap<>();
    private final List<Search> searches = new ArrayList<>();

    void add(ClassModel type) {
        type.methods().forEach(method -> method.code().ifPresent(code -> code.forEach(new Reader(type, method)::read)));
    }

    /** Returns the methods that search or compare a message, as {@code package.Class.method}. */
    Set<String> searchingMethods() {
        // A message that enters a method as an argument returns only to that caller, which call() has seen to.
        record Step(Origin at, boolean isArgument) {}
        Set<Step> seen = new HashSet<>();
        Deque<Step> open = new ArrayDeque<>(List.of(new Step(Fixed.MESSAGE, false)));
        while (!open.isEmpty()) {
            Step step = open.remove();
            for (Origin next : flows.getOrDefault(step.at(), Set.of())) {
                Step further = new Step(next, next instanceof Parameter);
                if (!(step.isArgument() && next instanceof Result) && seen.add(further)) {
                    open.add(further);
                }
            }
        }
        Set<String> found = new TreeSet<>();
        for (Search search : searches) {
            List<Boolean> areMessages = search.operands().stream()
                    .map(operand -> operand.stream()
                            .anyMatch(origin -> origin == Fixed.MESSAGE
                                    || seen.contains(new Step(origin, false))
                                    || seen.contains(new Step(origin, true))))
                    .toList();
            // Two messages are compared to avoid a repetition in a log.
            if (areMessages.contains(true) && (!search.isEquality() || areMessages.contains(false))) {
                found.add(search.method());
            }
        }
        return found;
    }

    private void flow(Set<Origin> from, Origin to) {
        from.forEach(
                origin -> flows.computeIfAbsent(origin, _ -> new HashSet<>()).add(to));
    }

    private static Set<Origin> union(List<Set<Origin>> values) {
        Set<Origin> all = new HashSet<>();
        values.forEach(all::addAll);
        return all;
    }

    private static boolean isText(ClassDesc type) {
        return TEXT_TYPES.matcher(type.descriptorString()).matches();
    }

    /** The origins of each slot of the operand stack and of the local variables. */
    private record Frame(List<Set<Origin>> stack, Map<Integer, Set<Origin>> locals) {
        Frame() {
            this(new ArrayList<>(), new HashMap<>());
        }

        Frame merge(Frame other) {
            for (int i = 0; i < other.stack.size(); i++) {
                if (i < stack.size()) {
                    stack.set(i, union(List.of(stack.get(i), other.stack.get(i))));
                } else {
                    stack.add(other.stack.get(i));
                }
            }
            other.locals.forEach((slot, value) ->
                    locals.merge(slot, value, (a, b) -> a.equals(b) ? a : union(List.of(a, b))));
            return this;
        }
    }

    /** Interprets the instructions of one method. */
    private final class Reader {
        private final String id;
        private final String shownName;
        private final boolean returnsText;
        private final Map<Label, Frame> jumps = new HashMap<>();
        private final Map<Label, List<Label>> handlers = new HashMap<>();
        private Frame frame = new Frame();

        Reader(ClassModel type, MethodModel method) {
            String owner = type.thisClass().asInternalName();
            String name = method.methodName().stringValue();
            id = owner + "." + name + method.methodType().stringValue();
            shownName = owner.replace('/', '.') + "." + name.replaceAll("lambda\\$(\\w+)\\$\\d+", "$1");
            returnsText = isText(method.methodTypeSymbol().returnType());
            int slot = method.flags().has(AccessFlag.STATIC) ? 0 : 1;
            int index = slot;
            for (ClassDesc parameter : method.methodTypeSymbol().parameterList()) {
                frame.locals().put(slot, isText(parameter) ? Set.of(new Parameter(id, index)) : Set.of());
                slot += TypeKind.from(parameter).slotSize();
                index++;
            }
        }

        void read(CodeElement element) {
            switch (element) {
                case ExceptionCatch c ->
                    handlers.computeIfAbsent(c.tryStart(), _ -> new ArrayList<>())
                            .add(c.handler());
                case LabelTarget target -> {
                    frame.merge(jumps.getOrDefault(target.label(), new Frame()));
                    handlers.getOrDefault(target.label(), List.of()).forEach(this::jump);
                }
                case BranchInstruction i -> {
                    String name = i.opcode().name();
                    pop(name.startsWith("GOTO") ? 0 : name.contains("CMP") ? 2 : 1);
                    jump(i.target());
                    if (name.startsWith("GOTO")) {
                        frame = new Frame();
                    }
                }
                case LookupSwitchInstruction i -> choose(i.cases(), i.defaultTarget());
                case TableSwitchInstruction i -> choose(i.cases(), i.defaultTarget());
                case ReturnInstruction _ -> {
                    flow(returnsText ? pop(1) : Set.of(), new Result(id));
                    frame = new Frame();
                }
                case ThrowInstruction _ -> frame = new Frame();
                case LoadInstruction i -> push(i.typeKind(), frame.locals().getOrDefault(i.slot(), Set.of()));
                case StoreInstruction i ->
                    frame.locals().put(i.slot(), pop(i.typeKind().slotSize()));
                case ConstantInstruction i ->
                    push(
                            i.typeKind(),
                            i.constantValue() instanceof String text
                                            && text.chars().noneMatch(Character::isLetter)
                                    ? Set.of(Fixed.PUNCTUATION)
                                    : Set.of());
                case FieldInstruction i -> access(i);
                case InvokeInstruction i -> invoke(i);
                case InvokeDynamicInstruction i -> invoke(i);
                case StackInstruction i -> shuffle(i.opcode());
                case OperatorInstruction i -> operate(i);
                case ConvertInstruction i -> push(i.toType(), pop(i.fromType().slotSize()));
                case ArrayLoadInstruction i -> push(i.typeKind(), pop(2));
                case ArrayStoreInstruction i -> pop(2 + i.typeKind().slotSize());
                case NewObjectInstruction _ -> push(TypeKind.REFERENCE, Set.of());
                case MonitorInstruction _ -> pop(1);
                default -> {}
            }
        }

        private void jump(Label target) {
            jumps.computeIfAbsent(target, _ -> new Frame()).merge(frame);
        }

        private void choose(List<SwitchCase> cases, Label otherwise) {
            pop(1);
            cases.forEach(one -> jump(one.target()));
            jump(otherwise);
            frame = new Frame();
        }

        private void access(FieldInstruction i) {
            Field field = new Field(i.owner().asInternalName() + "." + i.name().stringValue());
            TypeKind kind = TypeKind.from(i.typeSymbol());
            boolean isRead = i.opcode() == Opcode.GETFIELD || i.opcode() == Opcode.GETSTATIC;
            flow(isRead ? Set.of() : pop(kind.slotSize()), field);
            pop(i.opcode() == Opcode.GETFIELD || i.opcode() == Opcode.PUTFIELD ? 1 : 0);
            if (isRead) {
                push(kind, isText(i.typeSymbol()) ? Set.of(field) : Set.of());
            }
        }

        private void invoke(InvokeInstruction i) {
            List<Set<Origin>> arguments = arguments(i.typeSymbol());
            if (i.opcode() != Opcode.INVOKESTATIC) {
                arguments.addFirst(pop(1));
            }
            String name = i.owner().asInternalName() + "." + i.name().stringValue();
            push(TypeKind.from(i.typeSymbol().returnType()), call(name, i.typeSymbol(), arguments));
        }

        /** Creates a lambda, or joins strings. */
        private void invoke(InvokeDynamicInstruction i) {
            List<Set<Origin>> arguments = arguments(i.typeSymbol());
            Set<Origin> value = i.name().equalsString("makeConcatWithConstants") ? union(arguments) : Set.of();
            if (i.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")
                    && i.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body) {
                Lambda lambda = new Lambda(body, arguments);
                apply(lambda, Set.of());
                value = Set.of(lambda);
            }
            push(TypeKind.from(i.typeSymbol().returnType()), value);
        }

        private Set<Origin> apply(Lambda lambda, Set<Origin> input) {
            DirectMethodHandleDesc body = lambda.body();
            List<Set<Origin>> arguments = new ArrayList<>(lambda.captured());
            if (body.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
                arguments.addFirst(Set.of());
            }
            arguments.add(input);
            String owner = body.owner().descriptorString();
            return call(
                    owner.substring(1, owner.length() - 1) + "." + body.methodName(),
                    MethodTypeDesc.ofDescriptor(body.lookupDescriptor()),
                    arguments);
        }

        /** Records where the arguments go, and returns the origins of the result. */
        private Set<Origin> call(String name, MethodTypeDesc type, List<Set<Origin>> arguments) {
            Set<Origin> input = union(arguments);
            List<Origin> lambdas =
                    input.stream().filter(Lambda.class::isInstance).toList();
            input.removeIf(origin -> origin instanceof Lambda || origin == Fixed.PUNCTUATION);
            Set<Origin> result = new HashSet<>(input);
            lambdas.forEach(lambda -> result.addAll(apply((Lambda) lambda, input)));
            if (name.startsWith("io/barnabas/")) {
                String method = name + type.descriptorString();
                for (int index = 0; index < arguments.size(); index++) {
                    flow(arguments.get(index), new Parameter(method, index));
                }
                result.add(new Result(method));
            } else if (SEARCHES.matcher(name).matches()
                    && !arguments.contains(Set.of(Fixed.PUNCTUATION))
                    && !type.descriptorString().startsWith("(I")) {
                searches.add(new Search(shownName, arguments, name.endsWith(".equals")));
            }
            if (!isText(type.returnType())) {
                return Set.of();
            }
            return type.parameterCount() == 0 && MESSAGES.matcher(name).matches() ? Set.of(Fixed.MESSAGE) : result;
        }

        private List<Set<Origin>> arguments(MethodTypeDesc type) {
            List<Set<Origin>> arguments = new ArrayList<>();
            type.parameterList()
                    .reversed()
                    .forEach(one -> arguments.addFirst(pop(TypeKind.from(one).slotSize())));
            return arguments;
        }

        private void operate(OperatorInstruction i) {
            String name = i.opcode().name();
            int size = i.typeKind().slotSize();
            if (name.contains("CMP")) {
                pop(2 * size - 1);
            } else if (!name.endsWith("NEG") && i.opcode() != Opcode.ARRAYLENGTH) {
                pop(name.contains("SH") ? 1 : size);
            }
        }

        private void shuffle(Opcode opcode) {
            String name = opcode.name();
            int count = name.startsWith("2", 3) ? 2 : 1;
            List<Set<Origin>> stack = frame.stack();
            int below = count + (name.endsWith("X1") ? 1 : name.endsWith("X2") ? 2 : 0);
            if (name.startsWith("POP")) {
                pop(count);
            } else if (name.startsWith("DUP") && stack.size() >= below) {
                stack.addAll(stack.size() - below, List.copyOf(stack.subList(stack.size() - count, stack.size())));
            }
        }

        private void push(TypeKind kind, Set<Origin> value) {
            frame.stack().addAll(Collections.nCopies(kind.slotSize(), value));
        }

        /** Returns the lowest of the slots. The exception with which a handler begins is not on this stack. */
        private Set<Origin> pop(int slots) {
            Set<Origin> value = Set.of();
            for (int i = 0; i < slots; i++) {
                value = frame.stack().isEmpty() ? Set.of() : frame.stack().removeLast();
            }
            return value;
        }
    }
}
