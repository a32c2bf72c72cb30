package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.protobuf.ProtoTree.EnumElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.FieldElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.MessageElement;
import io.barnabas.net.schema.format.protobuf.ProtoTree.TypeElement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The symbol table of a schema and its references: finds types and extensions by name, from the innermost scope outwards. */
final class Symbols {
    /** Bounds the memory of descriptors and normalized texts, which repeat full names. */
    private static final int MAX_NAME_LENGTH = 512;

    static final int MAX_TOTAL_NAME_LENGTH = 4 << 20;

    record NamedType(String fullName, boolean isEnum) {}

    private record Definition(NamedType type, FileDescriptor file) {}

    private final Map<String, List<Definition>> types = new HashMap<>();
    private final Map<String, FieldDescriptor> extensions = new HashMap<>();
    private final Map<String, Descriptor> messages = new HashMap<>();
    private final ExtensionRegistry registry = ExtensionRegistry.newInstance();

    static String qualify(String scope, String name) {
        return scope.isEmpty() ? name : scope + "." + name;
    }

    static void checkLength(String name) throws SchemaException {
        if (name.length() > MAX_NAME_LENGTH) {
            throw new SchemaException(
                    "The name " + name.substring(0, 40) + "... is longer than " + MAX_NAME_LENGTH + " characters");
        }
    }

    /** Returns the messages of a file, each before those nested in it. */
    static List<Descriptor> messages(FileDescriptor file) {
        return file.getMessageTypes().stream().flatMap(Symbols::withNested).toList();
    }

    private static Stream<Descriptor> withNested(Descriptor message) {
        return Stream.concat(
                Stream.of(message), message.getNestedTypes().stream().flatMap(Symbols::withNested));
    }

    void add(FileDescriptor file) {
        file.getEnumTypes().forEach(type -> define(type.getFullName(), true, file));
        for (Descriptor message : messages(file)) {
            define(message.getFullName(), false, file);
            messages.put(message.getFullName(), message);
            message.getEnumTypes().forEach(type -> define(type.getFullName(), true, file));
        }
        addExtensions(file);
    }

    void addExtensions(FileDescriptor file) {
        file.getExtensions().forEach(this::addExtension);
        messages(file).forEach(message -> message.getExtensions().forEach(this::addExtension));
    }

    private void addExtension(FieldDescriptor extension) {
        extensions.put(extension.getFullName(), extension);
        if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
        } else {
            registry.add(extension);
        }
    }

    private void define(String name, boolean isEnum, FileDescriptor file) {
        types.computeIfAbsent(name, _ -> new ArrayList<>()).add(new Definition(new NamedType(name, isEnum), file));
    }

    ExtensionRegistry registry() {
        return registry;
    }

    @Nullable
    Descriptor message(String fullName) {
        return messages.get(fullName);
    }

    /** Finds an extension, imported or not: schemas use Confluent's options without importing them. */
    @Nullable
    FieldDescriptor extension(String scope, String name) {
        return lookUp(scope, name, extensions::get);
    }

    private static <T> @Nullable T lookUp(String scope, String name, Function<String, @Nullable T> table) {
        if (name.startsWith(".")) {
            return table.apply(name.substring(1));
        }
        for (String outer = scope; ; outer = outer.substring(0, Math.max(0, outer.lastIndexOf('.')))) {
            T found = table.apply(qualify(outer, name));
            if (found != null || outer.isEmpty()) {
                return found;
            }
        }
    }

    View view(ProtoTree file, List<FileDescriptor> imports) throws SchemaException {
        View view = new View();
        String scope = Objects.requireNonNullElse(file.packageName(), "");
        checkLength(scope);
        view.declare(scope, file.types(), file.extendDeclarations().stream().flatMap(block -> block.fields().stream()));
        Deque<FileDescriptor> pending = new ArrayDeque<>(imports);
        while (!pending.isEmpty()) {
            FileDescriptor next = pending.pop();
            if (view.visible.add(next)) {
                pending.addAll(next.getPublicDependencies());
            }
        }
        return view;
    }

    /** The types that one file sees: its own, those of its imports, and those that they import publicly. */
    final class View {
        private final Map<String, NamedType> own = new HashMap<>();
        private final Set<FileDescriptor> visible = new HashSet<>();

        /** Resolves the name of a type, or names the declaration {@code user} in the refusal. */
        NamedType resolve(String scope, String name, String user) throws SchemaException {
            checkLength(name);
            NamedType type = lookUp(scope, name, this::find);
            if (type != null) {
                return type;
            }
            List<Definition> hidden = lookUp(scope, name, types::get);
            throw new SchemaException(user + ": the type " + name
                    + (hidden == null
                            ? " is not defined"
                            : " needs the import \"" + hidden.getLast().file().getName() + "\""));
        }

        private @Nullable NamedType find(String fullName) {
            NamedType type = own.get(fullName);
            if (type != null) {
                return type;
            }
            for (Definition definition : types.getOrDefault(fullName, List.of())) {
                if (visible.contains(definition.file())) {
                    return definition.type();
                }
            }
            return null;
        }

        private void declare(String scope, List<TypeElement> declared, Stream<FieldElement> fields)
                throws SchemaException {
            List<TypeElement> all = new ArrayList<>(declared);
            fields.map(FieldElement::group).filter(Objects::nonNull).forEach(all::add);
            for (TypeElement type : all) {
                String name = declare(scope, type.name(), type instanceof EnumElement);
                if (type instanceof MessageElement message) {
                    declare(name, message.nestedTypes(), message.allFields());
                }
            }
        }

        private String declare(String scope, String name, boolean isEnum) throws SchemaException {
            String fullName = qualify(scope, name);
            checkLength(fullName);
            own.put(fullName, new NamedType(fullName, isEnum));
            return fullName;
        }
    }
}
