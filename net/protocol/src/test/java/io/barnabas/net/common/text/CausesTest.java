package io.barnabas.net.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class CausesTest {

    private final IOException full = new IOException("the disk is full");

    @Test
    void theFailureStandsBeneathAllWrappers() {
        assertThat(Causes.of(new ExecutionException(new CompletionException(new UncheckedIOException(full)))))
                .isSameAs(full);
        assertThat(Causes.of(new IllegalStateException(full))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aFailureWithoutAMessageIsNamedByItsClass() {
        assertThat(Causes.message(new CompletionException(full))).isEqualTo("the disk is full");
        assertThat(Causes.message(new CompletionException(new InterruptedException())))
                .isEqualTo("java.lang.InterruptedException");
        assertThat(Causes.message(new CompletionException("nothing below", null)))
                .isEqualTo("nothing below");
    }
}
