package io.barnabas.cli.schema;

import io.barnabas.cli.registry.RegistryClient;
import io.barnabas.cli.registry.RegistryRefusal;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Program;
import io.barnabas.cli.shared.Shutdown;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The IMPORT mode of a registry for the time of an import. Whole contexts are put into it, so that no client is given an id that
 * is still to come. The earlier modes are restored at the end, also after Ctrl-C.
 */
final class ImportMode implements AutoCloseable {
    private static final String IMPORT = "IMPORT";

    private final RegistryClient registry;
    private final PrintWriter err;
    private final Thread atExit = new Thread(this::interrupted, "restore-modes");

    /** The scopes that were changed, with the modes that they had of their own. */
    private final Map<String, Optional<String>> before = new LinkedHashMap<>();

    /** @param registry a client of its own, since Ctrl-C uses it beside the import */
    ImportMode(RegistryClient registry, PrintWriter err) {
        this.registry = registry;
        this.err = err;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Sets the mode for contexts, and for those of the subjects that do not inherit it. */
    synchronized void enter(List<String> contexts, List<String> subjects) {
        for (String scope : Stream.concat(contexts.stream(), subjects.stream()).toList()) {
            Optional<String> own = SubjectSetting.MODE.own(registry, scope);
            if (own.equals(Optional.of(IMPORT))) {
                err.println(Controls.shown(RegistryContent.name(scope)
                        + " was already in IMPORT mode and stays in it; to leave that mode, run "
                        + command(scope, "default")));
            } else if (own.isPresent() || contexts.contains(scope)) {
                SubjectSetting.MODE.set(registry, scope, IMPORT, true);
                before.put(scope, own);
            }
        }
    }

    private void interrupted() {
        restore();
        err.println("the import is not complete; run it again to copy the rest");
        err.flush();
    }

    /** Returns whether all modes are as they were. */
    private synchronized boolean restore() {
        boolean isRestored = true;
        for (Map.Entry<String, Optional<String>> entry : before.entrySet()) {
            String scope = entry.getKey();
            Optional<String> mode = entry.getValue();
            try {
                // The registry does not tell whether its mode is its own.
                if (mode.isEmpty() || scope.isEmpty()) {
                    SubjectSetting.MODE.unset(registry, scope);
                }
                if (mode.isPresent()
                        && !SubjectSetting.MODE.own(registry, scope).equals(mode)) {
                    SubjectSetting.MODE.set(registry, scope, mode.get(), false);
                }
            } catch (RegistryRefusal | CommandFailedException e) {
                err.println(Controls.shown(RegistryContent.name(scope) + " may still be in IMPORT mode ("
                        + Failures.line(e) + "); to leave that mode, run " + command(scope, mode.orElse("default"))));
                isRestored = false;
            }
        }
        before.clear();
        return isRestored;
    }

    private static String command(String scope, String mode) {
        return "'barnabas schema config " + (scope.isEmpty() ? "" : Program.quoted(scope) + " ") + "--mode " + mode
                + "'";
    }

    @Override
    public void close() {
        boolean isRestored = restore();
        registry.close();
        if (!Shutdown.isUnderWay()) {
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
        if (!isRestored) {
            throw new CommandFailedException("not all modes were restored");
        }
    }
}
