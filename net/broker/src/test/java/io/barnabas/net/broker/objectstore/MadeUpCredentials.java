package io.barnabas.net.broker.objectstore;

import java.util.Map;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** An extension that gives the S3 client made-up credentials, and keeps it from the instance's metadata service. */
final class MadeUpCredentials implements BeforeEachCallback, AfterEachCallback {
    static final String KEY = "barnabas";
    static final String SECRET = "made-up-secret";
    static final String SECRET_PROPERTY = "aws.secretAccessKey";

    private static final Map<String, String> PROPERTIES =
            Map.of("aws.disableEc2Metadata", "true", "aws.accessKeyId", KEY, SECRET_PROPERTY, SECRET);

    @Override
    public void beforeEach(ExtensionContext context) {
        PROPERTIES.forEach(System::setProperty);
    }

    /** The metadata service stays switched off, for a call that is still running. */
    @Override
    public void afterEach(ExtensionContext context) {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty(SECRET_PROPERTY);
    }
}
