package io.barnabas.net.broker.connection;

import io.barnabas.net.broker.security.login.Validity;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Ends a login by a client certificate when that expires. */
final class CertificateValidity implements Validity {

    private final LongSupplier clockMs;
    private volatile Optional<X509Certificate> certificate = Optional.empty();

    CertificateValidity(SslHandler tls, LongSupplier clockMs) {
        this.clockMs = clockMs;
        // TLS accepts an expired certificate that is itself in the trust store, and such a client keeps working.
        tls.handshakeFuture().addListener(_ -> certificate = ofClient(tls).filter(own -> !hasExpired(own)));
    }

    private static Optional<X509Certificate> ofClient(SslHandler tls) {
        try {
            return Optional.of((X509Certificate) tls.engine().getSession().getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }

    private boolean hasExpired(X509Certificate own) {
        return own.getNotAfter().toInstant().toEpochMilli() < clockMs.getAsLong();
    }

    @Override
    public Optional<String> revocation() {
        return certificate.filter(this::hasExpired).map(_ -> "the client certificate has expired");
    }
}
