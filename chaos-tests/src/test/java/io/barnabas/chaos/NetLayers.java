package io.barnabas.chaos;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A table of the layers of {@code io.barnabas.net}, from the top down. A package may import all lower layers, and those packages of
 * its own layer that its row names.
 */
final class NetLayers {

    private static final String NET = "io.barnabas.net";

    /** The table's name for the package {@code io.barnabas.net} itself. */
    private static final String ROOT = "(root)";

    private record Row(String layer, Set<String> imports) {}

    private final Map<String, Row> rows = new LinkedHashMap<>();

    /** Reads rows of layer, package and allowed imports. A row without a package continues the one before it. */
    NetLayers(String table) {
        String layer = "";
        String name = "";
        for (String line : table.lines().toList()) {
            String[] cells = line.split("\\|", -1);
            layer = cells[0].isBlank() ? layer : cells[0].strip();
            name = cells[1].isBlank() ? name : cells[1].strip();
            rows.putIfAbsent(name, new Row(layer, new TreeSet<>()));
            if (!cells[2].isBlank()) {
                rows.get(name).imports().addAll(List.of(cells[2].strip().split(" +")));
            }
        }
    }

    /** Returns the dependencies that the table does not allow, and the packages that it lacks. */
    SortedSet<String> violations(JavaClasses classes) {
        SortedSet<String> violations = new TreeSet<>();
        for (JavaClass origin : classes) {
            if (!isInNet(origin) || origin.getSimpleName().equals("package-info")) {
                continue;
            }
            String from = rowOf(origin);
            if (!rows.containsKey(from)) {
                violations.add(from + " has no row");
                continue;
            }
            for (Dependency dependency : origin.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (isInNet(target) && !mayImport(from, rowOf(target))) {
                    violations.add(from + " -> " + rowOf(target) + " in " + origin.getSimpleName());
                }
            }
        }
        return violations;
    }

    /** Returns the allowed imports that do not name a row further down. */
    List<String> upwardImports() {
        List<String> order = List.copyOf(rows.keySet());
        List<String> upward = new ArrayList<>();
        rows.forEach((name, row) -> row.imports().stream()
                .filter(imported -> order.indexOf(imported) <= order.indexOf(name))
                .forEach(imported -> upward.add(name + " -> " + imported)));
        return upward;
    }

    private boolean mayImport(String from, String to) {
        List<String> layers = rows.values().stream().map(Row::layer).distinct().toList();
        return from.equals(to)
                || rows.get(from).imports().contains(to)
                || rows.containsKey(to)
                        && layers.indexOf(rows.get(to).layer())
                                > layers.indexOf(rows.get(from).layer());
    }

    private static boolean isInNet(JavaClass type) {
        return (type.getPackageName() + ".").startsWith(NET + ".");
    }

    /** A package belongs to the row with the longest name that it begins with. */
    private String rowOf(JavaClass type) {
        if (type.getPackageName().equals(NET)) {
            return ROOT;
        }
        String name = type.getPackageName().substring(NET.length() + 1);
        return rows.keySet().stream()
                .filter(row -> (name + ".").startsWith(row + "."))
                .max(Comparator.comparingInt(String::length))
                .orElse(name);
    }
}
