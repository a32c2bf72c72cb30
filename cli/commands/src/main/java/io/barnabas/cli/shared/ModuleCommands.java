package io.barnabas.cli.shared;

import java.util.List;

/**
 * The commands that another module provides as a service. The launcher puts its jars on the class path only when they
 * are needed.
 */
public interface ModuleCommands {

    /** The name of the command below {@code barnabas} that gets them. */
    String group();

    List<Class<?>> commands();
}
