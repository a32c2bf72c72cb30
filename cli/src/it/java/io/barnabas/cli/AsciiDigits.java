package io.barnabas.cli;

import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets the locale as the launcher does, for tests that log in to a node in their own process. Kafka's library writes the
 * numbers of a SCRAM login in the digits of the locale.
 */
public final class AsciiDigits implements BeforeAllCallback, AfterAllCallback {

    private static final Locale ORIGINAL = Locale.getDefault(Locale.Category.FORMAT);

    @Override
    public void beforeAll(ExtensionContext context) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ENGLISH);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Locale.setDefault(Locale.Category.FORMAT, ORIGINAL);
    }
}
