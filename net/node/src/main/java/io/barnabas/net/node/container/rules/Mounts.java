package io.barnabas.net.node.container.rules;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The volumes and files that were mounted into the container, without those that its runtime mounts.
 *
 * @param points the mount points, in the kernel's order
 */
record Mounts(List<String> points) {

    private static final Pattern OF_THE_RUNTIME = Pattern.compile("/|/(proc|sys|dev)(/.*)?"
            + "|/run/\\.containerenv|/run/secrets|.*/run/secrets/kubernetes\\.io/.*|.*/(docker|podman)-init"
            + "|/etc/(hosts|hostname|resolv\\.conf|passwd|group|localtime|timezone)");

    /** Directories where the runtime of a read-only container mounts a tmpfs. */
    private static final Set<String> TEMPORARY = Set.of("/tmp", "/run", "/var/tmp");

    /** The index of the mount point among the fields of a line of {@code mountinfo}. */
    private static final int POINT = 4;

    static Mounts read(Environment environment) {
        String table;
        try {
            table = new String(
                    environment.container().read(environment.inImage("/proc/self/mountinfo")), StandardCharsets.UTF_8);
        } catch (IOException e) {
            // Without /proc no volume is known.
            return new Mounts(List.of());
        }
        List<String> points = new ArrayList<>();
        for (String line : table.split("\n", -1)) {
            String[] fields = line.split(" ", -1);
            if (fields.length > POINT
                    && !OF_THE_RUNTIME.matcher(fields[POINT]).matches()
                    && !(TEMPORARY.contains(fields[POINT]) && line.contains(" - tmpfs "))) {
                points.add(environment.inImage(fields[POINT].replace("\\040", " ")));
            }
        }
        return new Mounts(List.copyOf(points));
    }

    /** Whether a directory is in a volume. */
    boolean cover(String directory) {
        for (String point : points) {
            if ((directory + "/").startsWith(point + "/")) {
                return true;
            }
        }
        return false;
    }
}
