package io.barnabas.net.schema.format.protobuf;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The syntax tree of a .proto file, with names and literals as they were written. */
record ProtoTree(
        @Nullable String packageName,
        @Nullable String syntax,
        List<String> imports,
        List<String> publicImports,
        List<String> weakImports,
        List<TypeElement> types,
        List<ServiceElement> services,
        List<ExtendElement> extendDeclarations,
        List<OptionElement> options) {

    sealed interface TypeElement {
        String name();
    }

    record MessageElement(
            String name,
            List<TypeElement> nestedTypes,
            List<OptionElement> options,
            List<ReservedElement> reserveds,
            List<FieldElement> fields,
            List<OneOfElement> oneOfs,
            List<ExtensionsElement> extensions,
            List<ExtendElement> extendDeclarations)
            implements TypeElement {

        /** Returns the fields, including those of oneofs and of extend blocks. */
        Stream<FieldElement> allFields() {
            return Stream.of(
                            fields.stream(),
                            oneOfs.stream().flatMap(oneof -> oneof.fields().stream()),
                            extendDeclarations.stream().flatMap(block -> block.fields().stream()))
                    .flatMap(some -> some);
        }
    }

    enum Label {
        OPTIONAL,
        REQUIRED,
        REPEATED
    }

    /** @param group the body of a group, whose type is {@code group} and whose name is that of its body */
    record FieldElement(
            @Nullable Label label,
            String type,
            String name,
            @Nullable String defaultValue,
            @Nullable String jsonName,
            int tag,
            List<OptionElement> options,
            @Nullable MessageElement group) {
        boolean isGroup() {
            return group != null;
        }
    }

    record OneOfElement(String name, List<FieldElement> fields, List<OptionElement> options) {}

    record ExtendElement(String name, List<FieldElement> fields) {}

    /** @param values each an {@code Integer} or an {@link IntRange} */
    record ExtensionsElement(List<Object> values, List<OptionElement> options) {}

    /** @param values each a name, an {@code Integer} or an {@link IntRange} */
    record ReservedElement(List<Object> values) {}

    /** A range that includes both ends. */
    record IntRange(int first, int last) {
        /** The end that is written as {@code max}. */
        static final int MAX = Integer.MAX_VALUE;
    }

    record EnumElement(
            String name,
            List<OptionElement> options,
            List<EnumConstantElement> constants,
            List<ReservedElement> reserveds)
            implements TypeElement {}

    record EnumConstantElement(String name, int tag, List<OptionElement> options) {}

    record ServiceElement(String name, List<RpcElement> rpcs, List<OptionElement> options) {}

    record RpcElement(
            String name,
            String requestType,
            String responseType,
            boolean requestStreaming,
            boolean responseStreaming,
            List<OptionElement> options) {}

    /** The kind of an option's value. In {@code (a).b = 1}, the value of {@code (a)} is the {@code OPTION} {@code b = 1}. */
    enum Kind {
        STRING,
        BOOLEAN,
        NUMBER,
        ENUM,
        MAP,
        LIST,
        OPTION
    }

    /** @param value a {@code Map}, a {@code List} or an option for these kinds, and otherwise a string */
    record OptionElement(String name, Kind kind, Object value, boolean isParenthesized) {}

    /** A value without quotes in a map or a list. */
    record OptionPrimitive(Kind kind, Object value) {}
}
