package io.barnabas.cli.shared;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that connects to a cluster, and so has the {@link ConnectionOptions}. */
public abstract class ClientCommand {

    @Spec
    protected CommandSpec spec;

    @Mixin
    protected ClusterClient cluster;
}
