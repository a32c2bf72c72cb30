package io.barnabas.net.schema.format.protobuf;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The generator of one proto2 or proto3 file. Names repeat between scopes and may be keywords, so some files are invalid. Types
 * are declared first and the statements are written afterwards, so that a field can refer to a later type.
 */
final class RandomProtoFile {
    private final Choices choose;
    private final RandomOptions options;
    private final int id;
    private final boolean proto3;
    private final Set<String> taken = new HashSet<>();
    private final List<Type> messages = new ArrayList<>(List.of(new Type(" . opt . Open", "")));
    private final List<Type> enums = new ArrayList<>(List.of(new Type(" . opt . Open . Level", "HIGH")));
    private final List<Type> extendable = new ArrayList<>();
    private int count;

    /** @param constant a value of an enum */
    private record Type(String fullName, String constant) {}

    private enum Place {
        MESSAGE,
        ONEOF,
        EXTEND
    }

    /** @param id keeps the file's symbols apart from those of others in the same run of protoc */
    RandomProtoFile(Choices choose, int id) {
        this.choose = choose;
        this.options = new RandomOptions(choose);
        this.id = id;
        this.proto3 = choose.oneIn(2);
    }

    String tokens() {
        String scope = choose.oneIn(5) ? "" : " . p" + id + choose.some(2, "", () -> " . " + name("package"));
        List<Supplier<String>> parts = new ArrayList<>();
        parts.add(() -> scope.isEmpty() ? "" : "package " + scope.substring(3) + " ;");
        parts.add(() -> "import " + choose.of(List.of("", "public ")) + choose.quoted("options.proto") + " ;");
        parts.add(() -> choose.unusual() ? "import weak 'google/protobuf/any.proto' ;" : "");
        parts.add(() -> options.statements("File"));
        parts.add(() -> choose.oneIn(3) ? service(scope) : "");
        do {
            parts.add(declaration(scope, 2));
        } while (!choose.oneIn(3) && parts.size() < 9);
        String syntax = "syntax = " + choose.quoted(proto3 ? "proto3" : "proto2") + " ; ";
        return (proto3 || choose.oneIn(2) ? syntax : "") + inAnyOrder(parts);
    }

    private String inAnyOrder(List<Supplier<String>> parts) {
        List<String> all = new ArrayList<>();
        parts.forEach(part -> all.add(choose.below(all.size() + 1), part.get() + (choose.unusual() ? " ;" : "")));
        return String.join(" ", all);
    }

    private String name(String scope) {
        String name = choose.word(choose.unusual() ? Choices.KEYWORDS : "A B C a_b _c d_ e1 x__y Zz_9z");
        boolean isFree = !scope.isEmpty()
                && taken.add(scope + "/" + name.replace("_", "").toLowerCase(Locale.ROOT));
        return isFree ? name : name + id + "n" + ++count;
    }

    /** Returns a full name, or one that is relative to an enclosing scope. */
    private String reference(String scope, Type type) {
        String outer = scope;
        while (!outer.isEmpty() && (!type.fullName().startsWith(outer + " . ") || choose.oneIn(4))) {
            outer = outer.substring(0, outer.lastIndexOf(" . "));
        }
        return type.fullName().substring(choose.oneIn(4) ? 0 : outer.length() + 3);
    }

    private Supplier<String> declaration(String scope, int depth) {
        if (choose.oneIn(5)) {
            return extend(scope, depth);
        }
        String name = name(scope);
        if (depth <= 0 || choose.oneIn(4)) {
            return enumeration(scope, name);
        }
        if (!proto3 && choose.oneIn(20)) {
            return () -> "message " + name
                    + " { option message_set_wire_format = true ; extensions 4 to max ; } extend " + name
                    + " { optional opt . Open " + name(scope) + " = " + choose.word("4 2147483646") + " ; }";
        }
        Supplier<String> body = body(scope + " . " + name, depth - 1);
        return () -> "message " + name + body.get();
    }

    private Supplier<String> body(String scope, int depth) {
        messages.add(new Type(scope, ""));
        List<Supplier<String>> parts = new ArrayList<>();
        parts.add(() -> options.statements("Message"));
        for (int i = choose.below(5); i > 0; i--) {
            parts.add(
                    switch (choose.below(6)) {
                        case 0 -> oneof(scope, depth);
                        case 1 -> declaration(scope, depth);
                        default -> field(scope, Place.MESSAGE, depth);
                    });
        }
        if (choose.oneIn(4)) {
            parts.add(() -> "reserved " + choose.integer(5000) + " , " + range(18000, 20000)
                    + choose.of(List.of("", " , 536870000 to max", " , 536870911", " , 600000000 to 700000000"))
                    + " ;");
            parts.add(() -> reservedNames(scope));
        }
        if (!proto3 && choose.oneIn(3)) {
            extendable.add(new Type(scope, ""));
            parts.add(() -> "extensions 6000 , " + range(100_000, 500_000_000)
                    + options.inBrackets("ExtensionRange", List.of()) + ";");
        }
        return () -> " { " + inAnyOrder(parts) + " } ";
    }

    private String range(int first, int last) {
        return choose.integer(first) + " to " + choose.integer(last);
    }

    private String reservedNames(String scope) {
        return "reserved " + choose.quoted(name(scope)) + choose.some(2, "", () -> " , " + choose.quoted(name(scope)))
                + " ;";
    }

    private Supplier<String> oneof(String scope, int depth) {
        Supplier<String> fields = fields(scope, Place.ONEOF, depth);
        return () -> "oneof " + name(scope) + " { " + options.statements("Oneof") + fields.get() + " }";
    }

    private Supplier<String> extend(String scope, int depth) {
        if (choose.oneIn(4)) {
            // An option that the file itself declares.
            String name = name(scope);
            return () -> "extend google . protobuf . FieldOptions { optional int32 " + name + " = "
                    + number(Place.EXTEND) + " [ ( " + name + " ) = 1 ] ; }";
        }
        Supplier<String> fields = fields(scope, Place.EXTEND, depth);
        return () -> "extend "
                + (extendable.isEmpty() ? "google . protobuf . FileOptions" : reference(scope, choose.of(extendable)))
                + " { " + fields.get() + " }";
    }

    private Supplier<String> fields(String scope, Place place, int depth) {
        List<Supplier<String>> fields = new ArrayList<>();
        do {
            fields.add(field(scope, place, depth));
        } while (choose.oneIn(3));
        return () -> fields.stream().map(Supplier::get).collect(Collectors.joining(" "));
    }

    private String number(Place place) {
        count++;
        return choose.integer(count + (place == Place.EXTEND ? 100_000 + 1000L * id : 0));
    }

    private Supplier<String> field(String scope, Place place, int depth) {
        String third = proto3 ? "" : place == Place.EXTEND ? "optional" : "required";
        String label = place == Place.ONEOF ? "" : choose.of(List.of("optional", "repeated", third));
        String number = " = " + number(place);
        List<String> own = new ArrayList<>();
        if (place != Place.EXTEND && choose.oneIn(8)) {
            own.add("json_name = " + choose.quoted("j-" + count));
        }
        if (!proto3 && depth > 0 && choose.oneIn(5)) {
            String name = "G" + name(scope);
            Supplier<String> body = body(scope + " . " + name, depth - 1);
            return () -> label + " group " + name + number + options.inBrackets("Field", own) + body.get();
        }
        return () -> {
            Type named = choose.of(choose.oneIn(3) ? enums : messages);
            boolean isScalar = choose.oneIn(2);
            String type = isScalar ? choose.word(Choices.SCALARS) : reference(scope, named);
            String head = label + " " + type;
            boolean hasValue = (isScalar || !named.constant().isEmpty()) && !choose.oneIn(3);
            if (place == Place.MESSAGE && choose.oneIn(6)) {
                head = "map < " + choose.word(Choices.KEYS) + " , " + type + " >";
            } else if (hasValue && label.equals("repeated")) {
                own.add("packed = " + (!type.equals("string") && !type.equals("bytes") && choose.oneIn(2)));
            } else if (hasValue && !proto3) {
                own.add("default = " + (isScalar ? choose.scalar(type, false) : named.constant()));
            }
            return head + " " + name(scope) + number + options.inBrackets("Field", own) + ";";
        };
    }

    private Supplier<String> enumeration(String scope, String name) {
        String first = name(scope);
        enums.add(new Type(scope + " . " + name, first));
        List<Supplier<String>> parts = new ArrayList<>();
        parts.add(() -> options.statements("Enum"));
        for (int number : List.of(1, -1, 800_000_000, Integer.MIN_VALUE)) {
            if (choose.oneIn(3)) {
                parts.add(() -> constant(name(scope), number));
            }
        }
        if (choose.oneIn(5)) {
            parts.add(() -> constant(name(scope), 0) + " option allow_alias = true ;");
        }
        if (choose.oneIn(4)) {
            parts.add(() -> "reserved 5 , " + range(-9, -5)
                    + (choose.unusual() ? " , 9 to 536870911 , 900000000 to max ;" : " ;"));
            parts.add(() -> reservedNames(scope));
        }
        return () -> "enum " + name + " { " + constant(first, 0) + " " + inAnyOrder(parts) + " }";
    }

    private String constant(String name, int number) {
        return name + " = " + choose.integer(number) + options.inBrackets("EnumValue", List.of()) + ";";
    }

    private String service(String scope) {
        Supplier<String> type =
                () -> (choose.oneIn(2) ? " ( stream " : " ( ") + reference(scope, choose.of(messages)) + " ) ";
        Supplier<String> rpc = () -> "rpc " + name(scope) + type.get() + "returns" + type.get()
                + (choose.oneIn(2) ? ";" : "{ " + inAnyOrder(List.of(() -> options.statements("Method"))) + " }");
        return "service " + name(scope) + " { "
                + inAnyOrder(List.of(() -> choose.some(2, " ", rpc), () -> options.statements("Service"))) + " }";
    }
}
