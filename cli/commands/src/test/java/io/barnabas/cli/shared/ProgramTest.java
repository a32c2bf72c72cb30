package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgramTest {

    @Test
    void pathsInPrintedCommandsStayOneArgument() {
        assertThat(Program.quoted("/data/my-cluster_1")).isEqualTo("/data/my-cluster_1");
        assertThat(Program.quoted("my cluster ü")).isEqualTo("'my cluster ü'");
        assertThat(Program.quoted("it's $HOME")).isEqualTo("'it'\\''s $HOME'");
    }
}
