package io.barnabas.net.schema.format.protobuf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The generator of standard and custom options, and the files that declare the custom ones. */
record RandomOptions(Choices choose) {
    private static final Map<String, String> STANDARD = Map.of(
            "File",
            "optimize_for = CODE_SIZE",
            "Field",
            "targets = TARGET_TYPE_FILE",
            "Method",
            "idempotency_level = IDEMPOTENT");

    static final String OPEN = """
        syntax = "proto3";
        package opt;
        message Open { enum Level { LOW = 0; HIGH = 1; } Level level = 1; repeated sint32 packed = 2; }
        """;

    static final String DECLARATIONS = """
        package opt;
        import "google/protobuf/any.proto";
        import public "google/protobuf/descriptor.proto";
        import public "open.proto";
        enum Word { inf = 0; true = 1; max = -2; }
        message Value {
          optional Value one = 1;
          repeated Value many = 2;
          repeated group Part = 3 { optional int32 x = 1; }
          map<string, Value> map = 4;
          repeated google.protobuf.Any any = 5;
          repeated Word word = 6;
          repeated Open open = 7;
          extensions 100 to 199;
          %s
        }
        extend Value { repeated Value more = 100; optional Value next = 101; repeated Value other = 102; }
        """.formatted(scalarFields())
            + Stream.of("File", "Message", "Field", "Oneof", "Enum", "EnumValue", "Service", "Method", "ExtensionRange")
                    .map(target -> "message " + target + " { extend google.protobuf." + target
                            + "Options { optional Value one = 5000; repeated Value many = 5001; repeated Word word = 5002;"
                            + scalarFields() + "} }\n")
                    .collect(Collectors.joining());

    private static String scalarFields() {
        List<String> types = List.of(Choices.SCALARS.split(" ", -1));
        return types.stream()
                .map(type -> "repeated " + type + " " + type + " = " + (5010 + types.indexOf(type)) + ";")
                .collect(Collectors.joining());
    }

    String statements(String target) {
        return assignments(target).stream()
                .map(option -> " option " + option + " ; ")
                .collect(Collectors.joining());
    }

    String inBrackets(String target, List<String> others) {
        List<String> all = assignments(target);
        others.forEach(other -> all.add(choose.below(all.size() + 1), other));
        return all.isEmpty() ? " " : " [ " + String.join(" , ", all) + " ] ";
    }

    private List<String> assignments(String target) {
        List<String> all = new ArrayList<>();
        if (choose.oneIn(8) && !target.equals("Oneof") && !target.equals("ExtensionRange")) {
            all.add(STANDARD.getOrDefault(target, "deprecated = true"));
        }
        while (choose.oneIn(6)) {
            String type = choose.word(Choices.SCALARS);
            String rest = switch (choose.below(5)) {
                case 0 -> type + " ) = " + choose.scalar(type, false);
                case 1 -> "word ) = " + choose.word("inf true max");
                case 2 ->
                    "one ) . " + choose.some(2, "", () -> choose.oneIn(2) ? "one . " : "( opt . next ) . ") + type
                            + " = " + choose.scalar(type, false);
                default -> "many ) = { " + members(2) + " }";
            };
            all.add((choose.oneIn(4) ? "( . " : "( ") + "opt . " + target + " . " + rest);
        }
        return all;
    }

    private String members(int depth) {
        return choose.some(3, " ", () -> member(depth) + choose.of(List.of("", " ,", " ;")));
    }

    private String member(int depth) {
        String type = choose.word(Choices.SCALARS);
        return switch (choose.below(depth == 0 ? 3 : 9)) {
            case 0, 1 -> type + " : " + repeated(() -> choose.scalar(type, true));
            case 2 -> "word : " + repeated(() -> choose.word("inf true max 1 -2"));
            case 3 -> messages("many", () -> members(depth - 1));
            case 4 -> messages("[ opt . more ]", () -> members(depth - 1));
            // No empty lists: normalization drops them, and a second one would then treat the option as declared.
            case 5 -> choose.oneIn(2) ? "Part " + braces("x : 1") : "[ other ] : " + braces(members(depth - 1));
            case 6 ->
                messages("map", () -> "key : 'k" + choose.below(1 << 30) + "' value " + braces(members(depth - 1)));
            case 7 ->
                messages("any", () -> "[ type . googleapis . com / opt . Open ] " + braces("packed : [ 1 , - 200 ]"));
            default -> messages("open", () -> "level : " + choose.word("LOW HIGH 1 7"));
        };
    }

    private String messages(String key, Supplier<String> members) {
        return key + (choose.oneIn(2) ? " : " : " ") + repeated(() -> braces(members.get()));
    }

    private String braces(String members) {
        return choose.unusual() ? "< " + members + " >" : "{ " + members + " }";
    }

    private String repeated(Supplier<String> value) {
        return choose.oneIn(3) ? "[ " + choose.some(2, " , ", value) + " ]" : value.get();
    }
}
