package io.barnabas.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.slf4j.LoggerFactory;

class NoInternalErrorsTest {

    @Test
    void onlyUndeclaredErrorsFailATest() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Examples.class))
                                .configurationParameter("junit.jupiter.conditions.deactivate", "*")
                                .build(),
                        results);

        assertThat(results.getSummary().getTestsSucceededCount()).isOne();
        assertThat(results.getSummary().getFailures())
                .allSatisfy(failure -> assertThat(failure.getException()).hasMessageContaining("a lane: a bug"))
                .extracting(failure -> failure.getTestIdentifier().getDisplayName())
                .containsExactlyInAnyOrder("inThisProcess()", "inANodeProcess()");
    }

    @Disabled("run by the enclosing test")
    @PlantsInternalError("planted")
    static class Examples {

        @TempDir
        Path directory;

        private static void log(String message) {
            LoggerFactory.getLogger("io.barnabas.tasks.InternalErrors").error("Internal error in a lane: {}", message);
        }

        @Test
        void declared() {
            log("planted");
        }

        @Test
        void inThisProcess() {
            log("a bug");
        }

        @Test
        void inANodeProcess() throws IOException {
            Files.writeString(
                    Files.createDirectory(directory.resolve("node-1")).resolve("node.log"),
                    "ERROR Internal error in a lane: planted\nERROR Internal error in a lane: a bug\n");
        }
    }
}
