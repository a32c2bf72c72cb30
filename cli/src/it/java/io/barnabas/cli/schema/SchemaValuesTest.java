package io.barnabas.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands say when a value would change, or cannot be shown. */
@Tag("cluster")
class SchemaValuesTest {
    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.ofOneNode();

    private static Run run(String input, String line, int exit) {
        Run run = Run.with(input, (line + " --bootstrap-server " + CLUSTER.bootstrap()).split(" "));
        assertThat(run.exit()).as(line + ": " + run.err()).isEqualTo(exit);
        return run;
    }

    private static String price(int precision, int scale) {
        return "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":" + precision + ",\"scale\":" + scale
                + "}";
    }

    @Test
    void aChangedScaleIsAWarningOfCheckRegisterAndDiff() {
        String misread = "12.50 is read as 0.1250";
        assertThat(run(price(9, 2), "schema check prices - --version latest", 0).err())
                .doesNotContain("warning");
        assertThat(run(price(9, 2), "schema register prices -", 0).err()).isEmpty();

        assertThat(run(price(12, 2), "schema check prices -", 0).err()).isEmpty();
        assertThat(run(price(9, 4), "schema check prices -", 0).err()).contains("warning", "version 1", misread);
        assertThat(run(price(9, 4), "schema register prices - --output json", 0).out())
                .contains("\"warnings\"", misread);
        assertThat(run("", "schema diff prices", 0).out()).contains("but some values change", misread);

        assertThat(run(price(12, 4), "schema check prices -", 0).err()).isEmpty();
        assertThat(run(price(12, 4), "schema check prices - --version 1", 0).err())
                .contains(misread);
        run("", "schema config prices --compatibility full-transitive", 0);
        assertThat(run(price(12, 4), "schema check prices -", 0).err()).contains(misread, "misread with version 2");
    }

    @Test
    void theCauseIsNamedWhenARecordIsRefusedOrNotDecoded() {
        run("\"double\"", "schema register levels-value -", 0);
        assertThat(run("NaN", "produce levels --schema", 1).err()).contains("line 1", "column 1", "NaN");
        run("1.5", "produce levels --schema", 0);
        String stored =
                run("", "tail levels --from beginning --no-follow -f %v", 0).out();

        run(stored.substring(0, 6), "produce levels", 0);

        Run tail = run("", "tail levels --from beginning --no-follow --decode", 0);
        assertThat(tail.out()).contains("1.5");
        assertThat(tail.err()).containsOnlyOnce("not be decoded").contains("ends within double");
    }
}
