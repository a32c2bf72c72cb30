package io.barnabas.net.tls;

import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.common.security.PemText;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.jspecify.annotations.Nullable;

/**
 * What a certificate is asked for. As PKCS#10, it lets a node get a certificate while its private key stays on its machine.
 *
 * @param hosts the names and addresses under which clients connect to the node
 */
public record CertificateRequest(X500Name subject, List<String> hosts, PublicKey key) {

    /** A new private key and the request for its certificate, both as PEM. */
    public record WithKey(String request, String key) {}

    public static WithKey create(String name, Collection<String> hosts) throws IOException {
        KeyPair pair = Authority.newPair();
        CertificateRequest request =
                new CertificateRequest(new X500Name("CN=" + name), List.copyOf(hosts), pair.getPublic());
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, request.names());
        try {
            byte[] encoded = new JcaPKCS10CertificationRequestBuilder(request.subject, request.key)
                    .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                    .build(new JcaContentSignerBuilder(PemIdentity.signatureAlgorithm(pair.getPrivate()))
                            .build(pair.getPrivate()))
                    .getEncoded();
            return new WithKey(PemText.block("CERTIFICATE REQUEST", encoded), PemText.of(pair.getPrivate()));
        } catch (OperatorCreationException e) {
            throw new IllegalStateException("this Java runtime cannot sign a certificate request", e);
        }
    }

    /** @throws IOException if the text is no request, or was changed after it was signed */
    public static CertificateRequest parse(String pem) throws IOException {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            if (!(parser.readObject() instanceof PKCS10CertificationRequest parsed)) {
                throw new IOException("the input is not a certificate request");
            }
            PublicKey key = new JcaPKCS10CertificationRequest(parsed).getPublicKey();
            if (!parsed.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
                throw new IOException("the certificate request is damaged");
            }
            return new CertificateRequest(parsed.getSubject(), hostsIn(parsed.getRequestedExtensions()), key);
        } catch (GeneralSecurityException | OperatorCreationException | PKCSException | IllegalStateException e) {
            throw new IOException("the certificate request is damaged: " + e.getMessage(), e);
        }
    }

    private static List<String> hostsIn(@Nullable Extensions extensions) throws IOException {
        GeneralNames names = GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        if (names == null) {
            throw new IOException("the certificate request names no host");
        }
        List<String> hosts = new ArrayList<>();
        for (GeneralName name : names.getNames()) {
            hosts.add(
                    name.getName() instanceof ASN1OctetString address
                            ? InetAddress.getByAddress(address.getOctets()).getHostAddress()
                            : name.getName().toString());
        }
        return hosts;
    }

    GeneralNames names() {
        return new GeneralNames(hosts.stream()
                .distinct()
                .map(host -> new GeneralName(isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    private static boolean isAddress(String host) {
        return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    }
}
