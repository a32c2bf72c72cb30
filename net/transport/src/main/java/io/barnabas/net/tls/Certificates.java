package io.barnabas.net.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the certificates that a node uses, and warns before they expire. */
public final class Certificates {

    /** How long before its expiry a certificate should be renewed. */
    public static final Duration NOTICE = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final String SUBJECT_KEY_IDENTIFIER = "2.5.29.14";
    private static final String AUTHORITY_KEY_IDENTIFIER = "2.5.29.35";

    private final List<Source> sources = new ArrayList<>();

    /** Reads the certificates that are in use at the moment. */
    @FunctionalInterface
    public interface Source {
        /** @throws IOException when their files cannot be read */
        Collection<X509Certificate> read() throws IOException;
    }

    /** Adds a source of certificates. */
    public synchronized void add(Source source) {
        sources.add(source);
    }

    /** Returns a source that reads the certificates in PEM files; the files may contain keys too. */
    public static Source in(Path... files) {
        return () -> {
            List<X509Certificate> found = new ArrayList<>();
            for (Path file : files) {
                try (PEMParser parser = new PEMParser(Files.newBufferedReader(file))) {
                    for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
                        if (next instanceof X509CertificateHolder holder) {
                            found.add(new JcaX509CertificateConverter().getCertificate(holder));
                        }
                    }
                } catch (CertificateException e) {
                    throw new IOException(file + " has no certificates: " + e.getMessage(), e);
                }
            }
            return found;
        };
    }

    /** Returns all certificates that can be read, each once. */
    public synchronized List<X509Certificate> all() {
        return sources.stream().flatMap(Certificates::read).distinct().toList();
    }

    private static Stream<X509Certificate> read(Source source) {
        try {
            return source.read().stream();
        } catch (IOException e) {
            LOG.debug("certificates cannot be read", e);
            return Stream.empty();
        }
    }

    /** Logs a warning for each certificate that has to be renewed; to be called now and then. */
    public void warn() {
        all().forEach(certificate -> complaint(certificate, Instant.now()).ifPresent(LOG::warn));
    }

    /** Returns a warning about a certificate; empty when it is in order. */
    public static Optional<String> complaint(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        String name = "the certificate " + certificate.getSubjectX500Principal();
        if (end.isBefore(now.plus(NOTICE))) {
            return Optional.of(name + (end.isBefore(now) ? " expired on " : " expires on ")
                    + LocalDate.ofInstant(end, ZoneOffset.UTC)
                    + "; new connections fail after that date. If 'barnabas quorum format --secure' created it,"
                    + " renew it with 'barnabas quorum renew-certificate'");
        }
        return hasKeyIdentifiers(certificate)
                ? Optional.empty()
                : Optional.of(name + " has no key identifiers, so some clients reject it, such as those on Python"
                        + " 3.13. If 'barnabas quorum format --secure' created it, renew it with 'barnabas"
                        + " quorum renew-certificate'");
    }

    /** Whether a certificate has the key identifiers that RFC 5280 requires: of its own key, or of its issuer's. */
    static boolean hasKeyIdentifiers(X509Certificate certificate) {
        // A self-signed certificate may leave out the issuer's.
        boolean isTop = certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
        return isTop
                ? certificate.getExtensionValue(SUBJECT_KEY_IDENTIFIER) != null
                : certificate.getExtensionValue(AUTHORITY_KEY_IDENTIFIER) != null;
    }
}
