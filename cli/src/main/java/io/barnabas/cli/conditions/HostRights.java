package io.barnabas.cli.conditions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The privileges of this process. On most Linux hosts an unprivileged user can be root in a user namespace with its own
 * networks and mounts, which is enough for everything but loop devices. A process has to be started in such a
 * namespace.
 */
public final class HostRights {

    /** {@code ip netns} keeps its names below /run, which belongs to the host's root. */
    private static final List<String> OWN_NAMESPACES = List.of(
            "unshare",
            "--user",
            "--map-root-user",
            "--net",
            "--mount",
            "sh",
            "-c",
            "mount -t tmpfs run /run && ip link set lo up && exec \"$@\"",
            "sh");

    private HostRights() {}

    /** Returns whether this process is root, at least in its own user namespace. */
    public static boolean isRoot() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Returns whether a process that is started by {@link #asRoot} can create network namespaces. */
    public static boolean mayBecomeRoot() {
        return HostCommand.attempt(
                asRoot(List.of("ip", "netns", "add", "probe")).toArray(String[]::new));
    }

    /** Returns the command line that runs a command as root of new namespaces, in the same process. */
    public static List<String> asRoot(List<String> words) {
        List<String> all = new ArrayList<>(OWN_NAMESPACES);
        all.addAll(words);
        return List.copyOf(all);
    }
}
