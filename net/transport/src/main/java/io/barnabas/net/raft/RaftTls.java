package io.barnabas.net.raft;

import io.barnabas.net.common.config.Safeguard;
import io.barnabas.net.common.security.PemIdentity;
import io.barnabas.net.tls.RenewedContext;
import io.barnabas.net.tls.TrustedCas;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files of mutual TLS between nodes, all PEM. Each end must show a certificate that one of the other's trusted ones
 * vouches for.
 *
 * @param certificateChain {@code raft.ssl.certificate.chain.location}, this node's certificate and those above it
 * @param privateKey {@code raft.ssl.private.key.location}, not encrypted
 * @param trusted {@code raft.ssl.trust.certificates.location}, the certificates that vouch for those of nodes
 * @param pending {@code security.pending}
 */
public record RaftTls(Path certificateChain, Path privateKey, Path trusted, Set<Safeguard> pending) {

    private static final String PROTOCOL = "TLSv1.3";

    public RaftTls(Path certificateChain, Path privateKey, Path trusted) {
        this(certificateChain, privateKey, trusted, Set.of());
    }

    /** Returns the TLS context of incoming connections; it is renewed when the files change. */
    RenewedContext accepting() throws IOException {
        return renewed((own, cas) -> SslContextBuilder.forServer(own.key(), own.chain())
                .trustManager(cas.certificates())
                .clientAuth(ClientAuth.REQUIRE)
                .protocols(PROTOCOL)
                .build());
    }

    /** Returns the TLS context of outgoing connections; it is renewed when the files change. */
    RenewedContext connecting() throws IOException {
        return renewed((own, cas) -> SslContextBuilder.forClient()
                .keyManager(own.key(), own.chain())
                .trustManager(cas.certificates())
                // Certificates name nodes, not hosts; the hello asks which node is at the other end.
                .endpointIdentificationAlgorithm(null)
                .protocols(PROTOCOL)
                .build());
    }

    /** Creates a TLS context from this node's key and certificate. */
    @FunctionalInterface
    private interface Maker {
        SslContext make(PemIdentity own, TrustedCas cas) throws IOException;
    }

    private RenewedContext renewed(Maker maker) throws IOException {
        return new RenewedContext(List.of(certificateChain, privateKey, trusted), () -> {
            PemIdentity own = PemIdentity.read(readable(certificateChain), readable(privateKey), Optional.empty());
            TrustedCas cas = TrustedCas.read(readable(trusted));
            return new RenewedContext.Loaded(maker.make(own, cas), own.chain(), cas, true);
        });
    }

    private static Path readable(Path path) throws IOException {
        if (!Files.isReadable(path)) {
            throw new IOException("cannot read " + path + ", which is configured in raft.ssl.*");
        }
        return path;
    }
}
