package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.net.schema.format.SchemaException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The linker of one schema: turns each file into a descriptor, against the built-in files and those that it linked before. */
final class Linker {
    /** No .proto text is made of these characters alone, since each declaration has a semicolon or a brace. */
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/\\r\\n]++={0,2}");

    private static final Pattern JOINED_KEYWORD =
            Pattern.compile("\\b(?:(?:optional|required|repeated|extend|stream)\\.|to-)");

    record Linked(ProtoTree tree, Symbols.View types, FileDescriptor descriptor) {}

    private final Map<String, FileDescriptor> files = new HashMap<>();
    private final Symbols symbols = new Symbols();
    private final ProtoText reader = new ProtoText();

    Linker(List<FileDescriptor> builtIns) {
        builtIns.forEach(this::add);
    }

    Linked link(String name, String text) throws SchemaException {
        reader.admit(text);
        String source = text.startsWith("\uFEFF") ? text.substring(1) : text;
        Linked linked = BASE64.matcher(source.strip()).matches()
                ? linkDescriptor(name, source.strip())
                : linkText(name, source);
        add(linked.descriptor());
        return linked;
    }

    /** In a stored schema, {@code stream.A} can be a type of the package {@code stream}, so protoc's reading comes second. */
    private Linked linkText(String name, String text) throws SchemaException {
        try {
            return build(name, reader.parse(text, false));
        } catch (SchemaException e) {
            if (!JOINED_KEYWORD.matcher(text).find()) {
                throw e;
            }
            return build(name, reader.parse(text, true));
        }
    }

    /** Returns the texts of the file that was linked last. */
    ProtobufSchema.Texts texts(Linked file) throws SchemaException {
        String canonical = ProtoPrinter.print(file.tree());
        if (canonical.isEmpty()) {
            throw new SchemaException("The schema is empty");
        }
        ProtoText.checkLength(canonical);
        String bare = ProtoPrinter.printWithoutExtensions(file.tree());
        // Compiled anew, since only now the options are known that the file itself declares.
        String name = file.descriptor().getName();
        FileDescriptorProto serialized = compile(name, file.tree(), file.types(), false);
        FileDescriptorProto sorted = Normalizer.sort(compile(name, file.tree(), file.types(), true));
        String normalized = ProtoPrinter.print(DescriptorDecompiler.decompile(sorted, symbols.registry(), true));
        return new ProtobufSchema.Texts(
                canonical, normalized, bare.equals(canonical) ? canonical : bare, serialized.toByteString());
    }

    /** A descriptor goes through its text, so that it means just what the stored text will mean. */
    private Linked linkDescriptor(String name, String base64) throws SchemaException {
        ByteString bytes;
        FileDescriptorProto proto;
        try {
            bytes = ByteString.copyFrom(Base64.getMimeDecoder().decode(base64));
            PayloadLimits.checkDescriptor(bytes, symbols.registry());
            proto = FileDescriptorProto.parseFrom(bytes);
        } catch (IOException | IllegalArgumentException e) {
            throw new SchemaException(
                    "The schema is neither .proto text nor a FileDescriptorProto in base64: " + e.getMessage(), e);
        }
        if (declaresExtensions(proto)) {
            // The file's options may be its own extensions, whose names a first pass has to find.
            symbols.addExtensions(
                    build(name, new ProtoText().parse(text(proto), false)).descriptor());
            try {
                PayloadLimits.checkDescriptor(bytes, symbols.registry());
            } catch (IOException e) {
                throw new SchemaException("An option of the descriptor cannot be read: " + e.getMessage(), e);
            }
        }
        return build(name, reader.parse(text(proto), false));
    }

    private String text(FileDescriptorProto proto) throws SchemaException {
        return ProtoPrinter.print(DescriptorDecompiler.decompile(proto, symbols.registry(), false));
    }

    private static boolean declaresExtensions(FileDescriptorProto file) {
        return file.getExtensionCount() > 0
                || file.getMessageTypeList().stream().anyMatch(Linker::declaresExtensions);
    }

    private static boolean declaresExtensions(DescriptorProto message) {
        return message.getExtensionCount() > 0
                || message.getNestedTypeList().stream().anyMatch(Linker::declaresExtensions);
    }

    private Linked build(String name, ProtoTree tree) throws SchemaException {
        List<FileDescriptor> imports = new ArrayList<>();
        for (String path : DescriptorCompiler.imports(tree)) {
            FileDescriptor file = files.get(path);
            if (file == null) {
                throw new SchemaException("The import \"" + path
                        + "\" is not built in, and the schema has no reference of this name. Register that file, and name it as a reference (--reference "
                        + path + "=SUBJECT)");
            }
            imports.add(file);
        }
        Symbols.View types = symbols.view(tree, imports);
        FileDescriptorProto proto = compile(name, tree, types, false);
        DeclarationRules.check(proto);
        try {
            return new Linked(tree, types, FileDescriptor.buildFrom(proto, imports.toArray(FileDescriptor[]::new)));
        } catch (DescriptorValidationException e) {
            throw new SchemaException(e.getProblemSymbolName() + ": " + e.getDescription(), e);
        } catch (RuntimeException e) {
            // protobuf-java leaves some rules to protoc, and trips over a file that breaks them.
            throw new SchemaException("The schema is not valid: " + e.getMessage(), e);
        }
    }

    private FileDescriptorProto compile(String name, ProtoTree tree, Symbols.View types, boolean keepUnknown)
            throws SchemaException {
        return new DescriptorCompiler(tree, types, new OptionCompiler(symbols, keepUnknown)).compile(name);
    }

    private void add(FileDescriptor file) {
        files.put(file.getName(), file);
        symbols.add(file);
    }
}
