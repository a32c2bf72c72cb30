package io.barnabas.net.admin.health.rules;

/** Says that a cluster serves nothing until its feature level is raised. */
public final class UpgradeFindings {

    public static final String PAGE = "docs/operate/upgrade.md#upgrade-from-an-older-release";

    private UpgradeFindings() {}

    public static Finding unfinished(int level) {
        return Finding.of(
                Severity.ERROR,
                Finding.Kind.OTHER,
                "The cluster serves no clients until 'barnabas upgrade finish' has raised its feature level, which is "
                        + level + ".",
                "Start all nodes with this release first; see " + PAGE);
    }
}
