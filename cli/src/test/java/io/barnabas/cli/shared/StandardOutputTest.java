package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.Barnabas;
import io.barnabas.cli.shared.StandardOutput.Target;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class StandardOutputTest {

    private static final class Full extends OutputStream {
        @Override
        public void write(int letter) throws IOException {
            throw new IOException("No space left on device");
        }
    }

    private static StandardOutput to(OutputStream stream, Target target) {
        return StandardOutput.open(stream, target, StandardCharsets.UTF_8);
    }

    @Test
    void outputThatCannotBeWrittenFailsWhereItIsPrinted() {
        StandardOutput out = to(new Full(), Target.FILE);
        out.print("not flushed yet");

        assertThatThrownBy(() -> out.println("hello"))
                .isInstanceOf(OutputException.class)
                .hasMessage("cannot write the output: No space left on device");
        assertThatThrownBy(() -> out.println("x".repeat(1 << 20))).isInstanceOf(OutputException.class);
    }

    @Test
    void nobodyTypesOrWatchesWhereThereIsNoTerminal(@TempDir Path directory) {
        assertThat(Target.of(Path.of("/dev/null"))).isEqualTo(Target.FILE);
        assertThat(Target.of(directory)).isEqualTo(Target.FILE);
        assertThat(Target.of(Path.of("/dev/ptmx"))).isEqualTo(Target.TERMINAL);
    }

    @Test
    void helpThatDoesNotArriveFailsInOneLine() {
        for (String option : List.of("--help", "--version")) {
            StringWriter err = new StringWriter();
            CommandLine barnabas = Barnabas.commandLine();
            barnabas.setOut(to(new Full(), Target.FILE));
            barnabas.setErr(new PrintWriter(err, true));

            assertThat(barnabas.execute(option)).isEqualTo(1);
            assertThat(err.toString().lines()).singleElement().asString().contains("No space left on device");
        }
        CommandLine barnabas = Barnabas.commandLine();
        barnabas.setOut(to(new Full(), Target.PIPE));
        assertThat(barnabas.execute("--help")).isEqualTo(OutputException.CLOSED_PIPE_EXIT);
    }

    @Test
    void aPipelineThatHasHadEnoughIsToldFromAFullDisk() {
        assertThatThrownBy(() -> to(new Full(), Target.PIPE).println("hello"))
                .isInstanceOfSatisfying(
                        OutputException.class, e -> assertThat(e.isReaderGone()).isTrue());
        assertThatThrownBy(() -> to(new Full(), Target.TERMINAL).println("hello"))
                .isInstanceOfSatisfying(
                        OutputException.class, e -> assertThat(e.isReaderGone()).isFalse());
    }

    @Test
    void recordsCannotSteerATerminal() {
        String text = "\u001b[2J red\u0007\tstays \u202Eback\r\n";
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        StandardOutput out = to(terminal, Target.TERMINAL);
        out.showControls();
        out.print(text);
        StandardOutput.write(out, text.getBytes(StandardCharsets.UTF_8));
        out.flush();

        String shown = "\\x1b[2J red\\x07\tstays \\u202eback\\x0d\n";
        assertThat(terminal.toString(StandardCharsets.UTF_8)).isEqualTo(shown + shown);
    }

    @Test
    void othersGetAllAsItIs() {
        byte[] bytes = {0x1b, (byte) 0xE9, 0, '\n'};
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        StandardOutput out = to(file, Target.FILE);
        out.showControls();
        out.print("\u001b[ü");
        StandardOutput.write(out, bytes);
        out.flush();

        assertThat(file.toByteArray())
                .startsWith("\u001b[ü".getBytes(StandardCharsets.UTF_8))
                .endsWith(bytes);
    }
}
