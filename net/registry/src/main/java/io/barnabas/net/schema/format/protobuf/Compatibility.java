package io.barnabas.net.schema.format.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The compatibility check: finds why a reader's file cannot read what was written with another.
 *
 * <p>The verdicts are those of Confluent's registry, so that a history that was accepted there is accepted here. Messages are
 * matched by their names within the package, fields by number. Enums, services, options and extensions never matter.
 */
final class Compatibility {
    private static final int MAX_REASONS = 100;

    /** The sets of types within which a field may change. */
    private enum Encoding {
        VARINT,
        ZIGZAG,
        FIXED32,
        FIXED64,
        FLOAT,
        DOUBLE,
        BYTES,
        MESSAGE,
        GROUP,
        MAP
    }

    private record Pair(Descriptor reader, Descriptor writer) {}

    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();
    private final List<String> reasons = new ArrayList<>();
    private final List<String> changedMeanings = new ArrayList<>();

    private Compatibility() {}

    static List<String> check(FileDescriptor reader, FileDescriptor writer) {
        return List.copyOf(compare(reader, writer).reasons);
    }

    static List<String> changedMeanings(FileDescriptor reader, FileDescriptor writer) {
        return List.copyOf(compare(reader, writer).changedMeanings);
    }

    private static Compatibility compare(FileDescriptor reader, FileDescriptor writer) {
        Compatibility check = new Compatibility();
        if (!reader.getPackage().equals(writer.getPackage())) {
            check.report(
                    "package",
                    "the writer's is \"" + writer.getPackage() + "\", the reader's \"" + reader.getPackage() + "\"");
        }
        check.matchMessages(reader.getMessageTypes(), writer.getMessageTypes(), Set.of());
        // A queue, since a chain of messages may be longer than the stack is deep.
        while (!check.pending.isEmpty() && check.reasons.size() < MAX_REASONS) {
            Pair pair = check.pending.remove();
            check.compareMessages(pair.reader(), pair.writer());
        }
        return check;
    }

    static String typeName(FieldDescriptor field) {
        if (field.isMapField()) {
            List<FieldDescriptor> parts = field.getMessageType().getFields();
            return "map<" + typeName(parts.get(0)) + ", " + typeName(parts.get(1)) + ">";
        }
        return switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case GROUP -> "group " + field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> Literals.typeName(field.getType().toProto());
        };
    }

    private void matchMessages(List<Descriptor> readers, List<Descriptor> writers, Set<Descriptor> groups) {
        Map<String, Descriptor> byName = new HashMap<>();
        readers.stream().filter(type -> !isMapEntry(type)).forEach(type -> byName.put(type.getName(), type));
        for (Descriptor writer : writers) {
            if (isMapEntry(writer) || groups.contains(writer)) {
                continue;
            }
            Descriptor reader = byName.get(writer.getName());
            if (reader == null) {
                report(writer.getFullName(), "the reader does not have this message");
            } else {
                enqueue(reader, writer);
            }
        }
    }

    private void enqueue(Descriptor reader, Descriptor writer) {
        Pair pair = new Pair(reader, writer);
        if (!reader.equals(writer) && seen.add(pair)) {
            pending.add(pair);
        }
    }

    private void compareMessages(Descriptor reader, Descriptor writer) {
        Set<Descriptor> groups = new HashSet<>();
        for (FieldDescriptor written : writer.getFields()) {
            FieldDescriptor read = reader.findFieldByNumber(written.getNumber());
            if (read != null) {
                compareFields(read, written);
            } else if (written.isRequired()) {
                report(path(written), "the reader does not have this required field");
            }
            FieldDescriptor namesake = reader.findFieldByName(written.getName());
            if (namesake != null && namesake.getNumber() != written.getNumber()) {
                warn(
                        written,
                        "the reader's field of this name has the number " + namesake.getNumber()
                                + ", and does not get the value");
            }
            if (written.getType() == FieldDescriptor.Type.GROUP) {
                groups.add(written.getMessageType());
            }
        }
        for (FieldDescriptor read : reader.getFields()) {
            if (read.isRequired() && writer.findFieldByNumber(read.getNumber()) == null) {
                report(path(read), "the reader requires this field, and the writer does not have it");
            }
        }
        findLostMembers(reader, writer);
        findJoinedMembers(reader, writer);
        matchMessages(reader.getNestedTypes(), writer.getNestedTypes(), groups);
    }

    /** A oneof may go as a whole, but not in part: the reader would take a lost member for a oneof that is not set. */
    private void findLostMembers(Descriptor reader, Descriptor writer) {
        Set<String> names =
                reader.getRealOneofs().stream().map(OneofDescriptor::getName).collect(Collectors.toSet());
        for (OneofDescriptor oneof : writer.getRealOneofs()) {
            List<FieldDescriptor> lost = oneof.getFields().stream()
                    .filter(field -> reader.findFieldByNumber(field.getNumber()) == null)
                    .toList();
            if (lost.size() < oneof.getFieldCount() || names.contains(oneof.getName())) {
                lost.forEach(field ->
                        report(path(field), "the reader does not have this member of the oneof " + oneof.getName()));
            }
        }
    }

    /** Of fields that the writer may set together, a oneof would keep only one. */
    private void findJoinedMembers(Descriptor reader, Descriptor writer) {
        for (OneofDescriptor oneof : reader.getRealOneofs()) {
            Map<Object, String> byOrigin = new LinkedHashMap<>();
            for (FieldDescriptor read : oneof.getFields()) {
                FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
                if (written != null) {
                    byOrigin.putIfAbsent(
                            Objects.requireNonNullElse(written.getRealContainingOneof(), written), read.getName());
                }
            }
            if (byOrigin.size() > 1) {
                report(
                        oneof.getFullName(),
                        "the reader's oneof keeps only one of " + String.join(", ", byOrigin.values())
                                + ", which the writer may set together");
            }
        }
    }

    private void compareFields(FieldDescriptor read, FieldDescriptor written) {
        if (!matchTypes(read, written)) {
            report(path(read), "the writer's " + typeName(written) + " cannot be read as " + typeName(read));
            return;
        }
        boolean numeric = switch (encoding(read)) {
            case VARINT, ZIGZAG, FIXED32, FIXED64, FLOAT, DOUBLE -> true;
            case BYTES, MESSAGE, GROUP, MAP -> false;
        };
        String readLabel = label(read);
        String writtenLabel = label(written);
        if (numeric && readLabel != null && writtenLabel != null && !readLabel.equals(writtenLabel)) {
            report(
                    path(read),
                    "this number is " + writtenLabel + " for the writer and " + readLabel + " for the reader");
        }
    }

    /** Tells whether two types fit as far as their names say, and has their messages compared later. */
    private boolean matchTypes(FieldDescriptor read, FieldDescriptor written) {
        Encoding encoding = encoding(read);
        if (encoding != encoding(written)) {
            return false;
        }
        if (encoding == Encoding.MAP) {
            List<FieldDescriptor> readParts = read.getMessageType().getFields();
            List<FieldDescriptor> writtenParts = written.getMessageType().getFields();
            return matchTypes(readParts.get(0), writtenParts.get(0))
                    && matchTypes(readParts.get(1), writtenParts.get(1));
        }
        if (encoding == Encoding.MESSAGE || encoding == Encoding.GROUP) {
            if (encoding == Encoding.MESSAGE
                    && !localName(read.getMessageType()).equals(localName(written.getMessageType()))) {
                return false;
            }
            enqueue(read.getMessageType(), written.getMessageType());
        } else if (!holdsAll(read.getType(), written.getType())) {
            warn(
                    read,
                    "the reader's " + typeName(read) + " does not hold every value of the writer's "
                            + typeName(written));
        }
        return true;
    }

    /** Whether one type holds all values of another with the same encoding. Readers truncate a number that is too large. */
    private static boolean holdsAll(FieldDescriptor.Type read, FieldDescriptor.Type written) {
        return read == written
                || switch (written) {
                    case BOOL, STRING, SINT32 -> true;
                    case INT32, ENUM ->
                        read == FieldDescriptor.Type.INT64
                                || read == FieldDescriptor.Type.INT32
                                || read == FieldDescriptor.Type.ENUM;
                    case UINT32 -> read == FieldDescriptor.Type.INT64 || read == FieldDescriptor.Type.UINT64;
                    default -> false;
                };
    }

    private void warn(FieldDescriptor field, String change) {
        if (changedMeanings.size() < MAX_REASONS) {
            changedMeanings.add(path(field) + ": " + change);
        }
    }

    private static Encoding encoding(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> Encoding.VARINT;
            case SINT32, SINT64 -> Encoding.ZIGZAG;
            case FIXED32, SFIXED32 -> Encoding.FIXED32;
            case FIXED64, SFIXED64 -> Encoding.FIXED64;
            case FLOAT -> Encoding.FLOAT;
            case DOUBLE -> Encoding.DOUBLE;
            case STRING, BYTES -> Encoding.BYTES;
            case GROUP -> Encoding.GROUP;
            case MESSAGE -> field.isMapField() ? Encoding.MAP : Encoding.MESSAGE;
        };
    }

    /** The label as it is written: a member of a oneof and a plain field of proto3 have none. */
    private static @Nullable String label(FieldDescriptor field) {
        if (field.isRepeated()) {
            return "repeated";
        }
        if (field.isRequired()) {
            return "required";
        }
        return field.hasPresence() && field.getRealContainingOneof() == null ? "optional" : null;
    }

    private static boolean isMapEntry(Descriptor message) {
        return message.getOptions().getMapEntry();
    }

    private static String localName(Descriptor message) {
        String packageName = message.getFile().getPackage();
        return message.getFullName().substring(packageName.isEmpty() ? 0 : packageName.length() + 1);
    }

    private static String path(FieldDescriptor field) {
        return field.getFullName() + " (field " + field.getNumber() + ")";
    }

    private void report(String path, String reason) {
        if (reasons.size() < MAX_REASONS) {
            reasons.add(path + ": " + reason);
        }
    }
}
