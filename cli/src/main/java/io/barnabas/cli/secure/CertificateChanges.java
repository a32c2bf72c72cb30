package io.barnabas.cli.secure;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.ClusterCertificates;
import io.barnabas.net.admin.health.rules.NodeCertificates;
import io.barnabas.net.common.file.DurableFile;
import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.node.OwnNodeQuery;
import io.barnabas.net.node.data.DataDirectories;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.settings.InvalidNodeConfigException;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.net.tls.Authority;
import io.barnabas.net.tls.CertificateHosts;
import io.barnabas.net.tls.TrustedCas;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Changes the files of {@link NodeSecurity} while the cluster runs. A change of CAs is first checked against what the nodes have
 * loaded, and ends when this node has loaded it. Every step may be repeated after a crash.
 *
 * <pre>
 *                   ca.pem     node.pem, ca.key   next-ca.pem, next-ca.key
 *   create, trust   old, new   old                new
 *   switch, renew   old, new   new                new
 *   finish          new        new                deleted
 * </pre>
 */
public final class CertificateChanges {

    private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(60);

    /** A node needs two checks to load a change, and each question costs both sides a TLS handshake. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final String MANUAL = "docs/operate/certificates.md#replace-the-ca";

    private final Path settings;
    private final Duration pollInterval;
    private final NodeSecurity files;
    private final Path nextKey;
    private final PrintWriter err;

    /** @param settings the node's {@code node.properties} */
    public CertificateChanges(Path settings, PrintWriter err) {
        this(settings, err, POLL_INTERVAL);
    }

    CertificateChanges(Path settings, PrintWriter err, Duration pollInterval) {
        this.pollInterval = pollInterval;
        this.settings = settings;
        this.files = new NodeSecurity(settings);
        this.nextKey = files.authority().resolveSibling("next-ca.key");
        this.err = err;
    }

    /** The certificate of the new CA, on the machine that has created it. */
    public Path nextAuthority() {
        return nextKey.resolveSibling("next-ca.pem");
    }

    /** Refuses a node that does not read the files which this class changes. */
    public void requireOwnFiles() {
        if (node().raft()
                .tls()
                .filter(tls ->
                        tls.trusted().normalize().equals(files.authority().normalize())
                                && tls.certificateChain()
                                        .normalize()
                                        .equals(files.identity().normalize()))
                .isEmpty()) {
            throw new CommandFailedException(
                    settings
                            + " does not use the certificates of 'barnabas quorum format --secure'; see docs/operate/certificates.md#if-you-issue-the-node-certificates-yourself");
        }
    }

    /** Creates a new CA, unless its files exist already, and trusts it beside the old one. */
    public void create() throws IOException {
        if (!Files.exists(nextKey)) {
            // Some clients look a CA up by its name only.
            Authority.Issued made = Authority.create(
                            NodeSecurity.FIRST_CA_NAME + " " + Instant.now().truncatedTo(ChronoUnit.SECONDS))
                    .own();
            DurableFile.replace(nextAuthority(), made.chain());
            DurableFile.replaceSecret(nextKey, made.key());
        }
        Authority.read(nextAuthority(), nextKey);
        trust(nextAuthority());
    }

    /** Trusts the CA in a file beside the old one. */
    public void trust(Path file) throws IOException {
        TrustedCas added = TrustedCas.read(file);
        if (added.certificates().stream().anyMatch(ca -> ca.getBasicConstraints() < 0)) {
            throw new CommandFailedException(
                    file + " is not a CA certificate; use tls/next-ca.pem of the machine that has created the new CA");
        }
        for (X509Certificate ca : added.certificates()) {
            // The old CA may have expired, and be in the file too.
            if (!trusted().certificates().contains(ca)) {
                requireValid(ca);
            }
        }
        TrustedCas both = trusted().with(added);
        TrustedCas issuers = both.issuersOf(chain());
        if (issuers.equals(both)) {
            throw new CommandFailedException(file + " has no new CA: it has issued this node's certificate");
        }
        if (both.certificates().stream()
                .filter(ca -> !issuers.certificates().contains(ca))
                .anyMatch(ca -> !issuers.issuersOf(List.of(ca)).ids().isEmpty())) {
            throw new CommandFailedException("the CA in " + file
                    + " is signed by a CA above the old certificates, which would stay valid; use a self-signed CA");
        }
        DurableFile.replace(files.authority(), both.pem());
        awaitLoaded(false);
    }

    /** Java ignores the dates of a trusted CA, so the nodes would work while other clients fail. */
    private static void requireValid(X509Certificate ca) {
        try {
            ca.checkValidity();
        } catch (CertificateException e) {
            refuse(List.of(TrustedCas.idOf(ca) + " is not valid now (" + e.getMessage() + ")"));
        }
    }

    /** Lets the new CA issue this node's certificate and all later ones, if every node but the ignored ones trusts it. */
    public void switchOver(Set<Integer> ignored) throws IOException {
        if (!Files.exists(nextKey)) {
            throw new CommandFailedException(
                    nextKey + " is missing; use --switch on the machine where you used --create");
        }
        Authority next = Authority.read(nextAuthority(), nextKey);
        String identity = files.issueOwn(next);
        NodeCertificates planned = describe(trusted(), identity);
        if (planned.issuers().isEmpty()) {
            throw new CommandFailedException("this node does not trust the new CA; use --create first");
        }
        requireSafe(planned, ignored);
        DurableFile.replaceSecret(files.authorityKey(), next.own().key());
        // The last CA is the one that stays, even if another was trusted by mistake after it.
        TrustedCas ordered = new TrustedCas(trusted().certificates().stream()
                .sorted(Comparator.comparing(ca -> planned.issuers().contains(TrustedCas.idOf(ca))))
                .toList());
        files.writeKeys(ordered.pem(), identity);
        awaitLoaded(!ignored.contains(planned.node()));
    }

    /** Trusts only the CA that was added last, if it has issued the certificate of every node but the ignored ones. Returns its id. */
    public String finish(Set<Integer> ignored) throws IOException {
        if (Files.exists(nextKey)
                && !trusted().ids().containsAll(TrustedCas.read(nextAuthority()).ids())) {
            refuse(List.of(
                    "the CA in " + nextAuthority() + " is not in use; begin with --create, or delete " + nextKey));
        }
        if (trusted().ids().size() == 1 && isFirstCa(trusted().certificates().getFirst())) {
            throw new CommandFailedException(
                    "nothing was changed: no replacement of the CA was begun on this node. See " + MANUAL);
        }
        String newest = trusted().ids().getLast();
        TrustedCas kept = trusted().issuersOf(chain());
        if (!kept.ids().contains(newest)) {
            refuse(List.of("this node has no certificate from " + newest + " yet"));
        }
        if (Files.exists(nextKey) && holdsOnlyCopyOfKey(kept)) {
            refuse(List.of(files.authorityKey() + " is not the key of the new CA; use --switch on this machine first"));
        }
        requireSafe(describe(kept, Files.readString(files.identity())), ignored);
        if (kept.equals(trusted())) {
            err.println("warning: this node trusts no other CA; the replacement is already finished, or was not begun");
        }
        // Deletions come first, so that a key which is left by a crash is not taken for that of the next replacement.
        Files.deleteIfExists(nextKey);
        Files.deleteIfExists(nextAuthority());
        if (caOfKey().filter(ca -> !kept.ids().contains(ca)).isPresent()) {
            Files.delete(files.authorityKey());
        }
        DurableFile.replace(files.authority(), kept.pem());
        awaitLoaded(!ignored.contains(node().nodeId()));
        return newest;
    }

    private static boolean isFirstCa(X509Certificate ca) {
        return ca.getSubjectX500Principal().getName().equals("CN=" + NodeSecurity.FIRST_CA_NAME);
    }

    /** Whether {@code next-ca.key} belongs to a CA that stays, and {@code ca.key} is not the same key. */
    private boolean holdsOnlyCopyOfKey(TrustedCas kept) throws IOException {
        String next = TrustedCas.idOf(Authority.read(nextAuthority(), nextKey).certificate());
        return kept.ids().contains(next) && !caOfKey().equals(Optional.of(next));
    }

    /** Returns the id of the CA whose key is in {@code ca.key}. */
    private Optional<String> caOfKey() {
        try {
            return Optional.of(TrustedCas.idOf(files.readAuthority().certificate()));
        } catch (IOException e) {
            // There is no key, or it belongs to no CA of this cluster.
            return Optional.empty();
        }
    }

    /** Issues a new certificate for this node, and returns whether that of the CA was old and has been renewed too. */
    public boolean renew() throws IOException {
        Authority present = files.readAuthority();
        boolean isOld = present.isOld(NodeSecurity.LIFE);
        Authority authority = isOld ? present.renewed() : present;
        install(
                new TrustedCas(trusted().certificates().stream()
                        .map(ca -> ca.equals(present.certificate()) ? authority.certificate() : ca)
                        .toList()),
                files.issueOwn(authority));
        return isOld;
    }

    /** Installs the certificates of a join token. */
    public void renew(JoinToken token) throws IOException {
        requireOwnCluster(token);
        requireOwnHosts(token);
        install(token.trusted(), token.identity());
        files.configure(err::println);
    }

    /** Refuses the token of another cluster than the one that this node is formatted for. */
    public void requireOwnCluster(JoinToken token) {
        try {
            DataDirectories.identityOf(NodeConfig.read(settings, _ -> {}))
                    .filter(own -> !own.clusterId().equals(token.clusterId()))
                    .ifPresent(own -> {
                        throw new CommandFailedException("nothing was changed: the join token is for cluster "
                                + token.clusterId() + ", but this node belongs to cluster " + own.clusterId());
                    });
        } catch (IOException | InvalidNodeConfigException | DataDirectoryException e) {
            // The settings may become valid only with the token's keys.
        }
    }

    /** Refuses a token whose certificate clients would reject, and warns of other hosts that it lacks. */
    public void requireOwnHosts(JoinToken token) throws IOException {
        NodeHosts hosts = files.hosts();
        CertificateHosts present = files.certified();
        Predicate<String> isLacking = Predicate.not(token.hosts()::covers);
        // Where the present certificate lacks a host too, a dynamic setting may give the listener another one.
        List<String> needed = present.equals(CertificateHosts.NONE)
                ? hosts.advertised()
                : hosts.inUse().stream().filter(present::covers).toList();
        if (needed.stream().anyMatch(isLacking)) {
            throw new CommandFailedException("nothing was changed: the join token is for "
                    + String.join(", ", token.hosts().all()) + ", so clients would reject this node at "
                    + String.join(", ", needed.stream().filter(isLacking).toList())
                    + "; create a token for " + String.join(" ", needed));
        }
        Stream.concat(hosts.advertised().stream(), present.all().stream())
                .distinct()
                .filter(isLacking)
                .forEach(host -> err.println("warning: the new certificate does not cover " + host
                        + "; if clients use it there, repeat this with a token that names that host too"));
    }

    private void install(TrustedCas trusted, String identity) throws IOException {
        // A node that is stopped, or whose certificate has expired, cannot be asked, and must still get a new one.
        Optional<ClusterCertificates> cluster = changesCas(trusted, identity) ? askIfRunning() : Optional.empty();
        if (cluster.isPresent()) {
            refuse(cluster.get().obstaclesToRenewal(describe(trusted, identity)));
        }
        files.writeKeys(trusted.pem(), identity);
        if (cluster.isPresent()) {
            awaitLoaded(true);
        }
    }

    private boolean changesCas(TrustedCas trusted, String identity) {
        try {
            return !trusted.ids().equals(trusted().ids())
                    || !trusted.issuersOf(chain())
                            .equals(trusted.issuersOf(PemIdentity.certificates(identity, "the new certificate")));
        } catch (IOException e) {
            // The present files are missing or damaged.
            return true;
        }
    }

    private void requireSafe(NodeCertificates planned, Set<Integer> ignored) {
        try {
            ClusterCertificates cluster =
                    OwnNodeQuery.ask(node(), AdminApis.CLUSTER_CERTIFICATES).without(ignored);
            List<String> obstacles = new ArrayList<>(cluster.obstacles(planned));
            if (!cluster.silent().isEmpty()) {
                obstacles.add("if you cannot wait for a node that is down, add --without with its id");
            }
            refuse(obstacles);
        } catch (IOException e) {
            if (!ignored.contains(planned.node())) {
                refuse(List.of("this node cannot be asked about the others (" + Failures.line(e) + ")"));
            }
        }
    }

    private static void refuse(List<String> obstacles) {
        if (!obstacles.isEmpty()) {
            throw new CommandFailedException("nothing was changed, because this step is not safe now: "
                    + String.join("; ", obstacles) + ". See " + MANUAL);
        }
    }

    /** Waits until the node uses the files. One that has answered before the change must confirm it; another may be stopped. */
    private void awaitLoaded(boolean hasAnswered) throws IOException {
        NodeCertificates written = describe(trusted(), Files.readString(files.identity()));
        long deadlineNs = System.nanoTime() + LOAD_TIMEOUT.toNanos();
        while (true) {
            Pause.of(pollInterval);
            Optional<NodeCertificates> loaded = askIfRunning().flatMap(all -> all.of(written.node()));
            if (loaded.isEmpty() && !hasAnswered) {
                err.println("warning: node " + written.node()
                        + " does not respond, so it may not have loaded the new files yet");
                return;
            }
            if (loaded.isPresent() && loaded.get().isCurrent() && loaded.get().hasSameCas(written)) {
                return;
            }
            if (System.nanoTime() - deadlineNs > 0) {
                throw new CommandFailedException("the files were changed, but node " + written.node()
                        + " has not confirmed that it uses them; see its log, and repeat the command");
            }
        }
    }

    /** Returns the certificates that the nodes have loaded; empty if this node does not respond. */
    public Optional<ClusterCertificates> askIfRunning() {
        try {
            return Optional.of(OwnNodeQuery.ask(NodeConfig.read(settings), AdminApis.CLUSTER_CERTIFICATES));
        } catch (IOException | InvalidNodeConfigException e) {
            return Optional.empty();
        }
    }

    private NodeCertificates describe(TrustedCas trusted, String identity) throws IOException {
        List<X509Certificate> chain =
                PemIdentity.certificates(identity, files.identity().toString());
        return new NodeCertificates(
                node().nodeId(), trusted.ids(), trusted.issuersOf(chain).ids(), true, List.of());
    }

    private TrustedCas trusted() throws IOException {
        return TrustedCas.read(files.authority());
    }

    private List<X509Certificate> chain() throws IOException {
        return PemIdentity.read(files.identity(), files.identity(), Optional.empty())
                .chain();
    }

    private NodeConfig node() {
        try {
            return NodeConfig.read(settings);
        } catch (IOException | InvalidNodeConfigException e) {
            throw new CommandFailedException(Failures.line(e), e);
        }
    }
}
