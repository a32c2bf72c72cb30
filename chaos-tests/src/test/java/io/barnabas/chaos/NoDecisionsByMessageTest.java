package io.barnabas.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.barnabas.net.admin.message.Event;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class NoDecisionsByMessageTest {

    record Silent(String why) {}

    record Refused(String reason) {}

    static final class Planted {
        private Planted() {}

        static boolean variable(Exception e, long retries) {
            String text = e.getMessage();
            if (text == null || retries > 1) {
                text = "none";
            }
            return text.startsWith("gone");
        }

        static boolean caller(Exception e) {
            return callee("failed: " + e.getMessage());
        }

        static boolean callee(String text) {
            return Pattern.compile("gone").matcher(text).find();
        }

        static Silent store(Exception e) {
            return new Silent(String.valueOf(e.getMessage()));
        }

        static int component(Silent silent) {
            return switch (silent.why()) {
                case "gone" -> 1;
                case "frozen" -> 2;
                default -> 0;
            };
        }

        static boolean lambda(Optional<Exception> failure) {
            return failure.map(Exception::getMessage)
                    .filter(text -> text.equals("gone"))
                    .isPresent();
        }

        static boolean event(Event event) {
            return Pattern.compile("settings of").matcher(event.text()).find();
        }

        static boolean refusal(Refused refused) {
            return refused.reason().startsWith("another process");
        }

        static boolean harmless(Exception e, Exception last, String name) {
            return e.getMessage().endsWith(".") || e.getMessage().equals(last.getMessage()) || name.contains("gone");
        }
    }

    @Test
    void aMessageIsFollowedToWhereItIsSearched() {
        List<String> found = classes()
                .should(new NoDecisionsByMessage())
                .evaluate(new ClassFileImporter().importClasses(Planted.class, Silent.class))
                .getFailureReport()
                .getDetails();

        assertThat(found)
                .map(line -> line.replaceAll(".*\\.| .*", ""))
                .containsExactlyInAnyOrder("variable", "callee", "component", "lambda", "event", "refusal");
    }
}
