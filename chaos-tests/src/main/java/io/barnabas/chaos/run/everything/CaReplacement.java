package io.barnabas.chaos.run.everything;

import static io.barnabas.chaos.cluster.ClusterSecurity.ISSUER;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.cli.secure.NodeSecurity;
import io.barnabas.net.tls.Authority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * Replaces the CA and all certificates of a cluster as the manual says. The operator may stop after any stage, and a fault may
 * stop a stage, so later steps meet a replacement that is half done. For one thread.
 */
final class CaReplacement {

    private static final int ATTEMPTS = 3;
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private enum Stage {
        TRUST,
        SWITCH,
        FINISH
    }

    private final PlanSite site;
    private final PlanLedger ledger;
    private final Deque<Stage> remaining = new ArrayDeque<>();
    private String nextCertificate = "";
    private String lastOutput = "";

    CaReplacement(PlanSite site, PlanLedger ledger) {
        this.site = site;
        this.ledger = ledger;
    }

    /** Creates the next CA before any client or link starts, so that they trust it without a restart. */
    void prepare() throws IOException {

        Authority.Issued next = Authority.create("Next CA").own();
        nextCertificate = next.chain();
        Files.writeString(nextCa(), nextCertificate);
        Files.writeString(nextCa().resolveSibling("next-ca.key"), next.key());
        site.security().trust(nextCa());
        remaining.addAll(List.of(Stage.values()));
    }

    /** Runs the remaining stages up to the named one, unless one is refused. */
    void runThrough(String stage) throws InterruptedException {
        Stage last = Stage.valueOf(stage.toUpperCase(Locale.ROOT));
        int failures = 0;
        while (remaining.contains(last)) {
            if (run(remaining.getFirst())) {
                remaining.removeFirst();
            } else if (++failures < ATTEMPTS && site.machines().areWell()) {
                Thread.sleep(PAUSE);
            } else {
                return;
            }
        }
    }

    /** Completes a prepared replacement in the healthy cluster. */
    void finish() throws InterruptedException {
        runThrough(Stage.FINISH.name());
        if (!remaining.isEmpty()) {
            ledger.unresolved.add("the CA cannot be replaced: " + lastOutput);
        }
    }

    private boolean run(Stage stage) throws InterruptedException {
        for (int node : site.machines().members()) {
            Terminal.Result result = site.terminal().runOn(node, "quorum " + command(stage, node), Terminal.Wait.LONG);
            lastOutput = result.output().strip();
            if (result.exit() != 0) {
                return false;
            }
        }
        if (stage == Stage.FINISH) {
            ledger.note(Inspection.success(
                    "quorum replace-ca --finish",
                    site.machines().members().stream().allMatch(this::trustsOnlyNextCa)));
            // Clients that start from now on refuse a node that still shows its old certificate.
            site.security().trust(trustedBy(ISSUER));
        }
        return true;
    }

    private String command(Stage stage, int node) {
        return switch (stage) {
            case TRUST -> node == ISSUER ? "replace-ca --create" : "replace-ca --trust " + nextCa();
            case SWITCH ->
                node == ISSUER
                        ? "replace-ca --switch"
                        : "renew-certificate --token=" + site.security().joinToken(node);
            case FINISH -> "replace-ca --finish";
        };
    }

    private boolean trustsOnlyNextCa(int node) {
        try {
            return Files.readString(trustedBy(node)).strip().equals(nextCertificate.strip());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + trustedBy(node), e);
        }
    }

    private Path trustedBy(int node) {
        return new NodeSecurity(site.cluster().node(node).settings()).authority();
    }

    private Path nextCa() {
        return trustedBy(ISSUER).resolveSibling("next-ca.pem");
    }
}
