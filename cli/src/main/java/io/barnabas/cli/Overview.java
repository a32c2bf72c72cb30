package io.barnabas.cli;

/** The texts of {@code barnabas --help} and {@code --version}. They need neither picocli nor the classes of the commands, and so come at once. */
final class Overview {

    /** Fits a terminal of 80 columns and 24 lines. */
    static final String HELP = """
            Usage: barnabas COMMAND [OPTIONS]
            Barnabas is a Kafka-compatible distributed log that needs no other services.

            Daily commands:
              start     Start a node on this machine. It needs no preparation.
              status    Check the health of the cluster, and show how to fix problems.
              topic     Create, list, describe, change and delete topics.
              produce   Send lines as records.
              consume   Print the records of a topic.
              group     Show the lag of consumer groups, and reset their offsets.
              config    Show and change the settings of topics, groups and nodes.
              events    Show what has happened in the cluster, and who did it.
              profile   Give names to clusters, and choose the one to use.

            Records:    tail, find, get, take, delayed, schema, table, transaction
            Cluster:    cluster, top, node, partition, balance, quorum, upgrade
            Access:     user, acl, quota, access, space, client, audit
            Copies:     export, apply, link, follow, restore, storage, set-aside
            Tools:      demo, bench, chaos, bundle, log, manual, completion

            Examples: the help of one command, and a description of all
              barnabas topic create --help
              barnabas --help --verbose
            """;

    private Overview() {}

    /** Returns the version of the jar that this class came in. */
    static String version() {
        String version = Overview.class.getPackage().getImplementationVersion();
        return "barnabas ".concat(version == null ? "(not packaged)" : version);
    }

    /** Prints the answer if the command line asks for one of these texts. Returns false otherwise, and when the output fails. */
    static boolean answer(String[] arguments) {
        String text = switch (arguments.length == 1 ? arguments[0] : "") {
            case "--help", "-h", "help" -> HELP;
            case "--version", "-V" -> version().concat("\n");
            default -> "";
        };
        if (text.isEmpty()) {
            return false;
        }
        System.out.print(text);
        return !System.out.checkError();
    }
}
