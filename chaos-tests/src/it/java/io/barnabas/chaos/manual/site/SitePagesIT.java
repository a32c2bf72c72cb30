package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The machines are separate, and a page that is wrong fails its test. */
@Tag("manual")
@ExtendWith(SiteExtension.class)
class SitePagesIT {

    @Test
    void machinesShareOnlyTheirNetworkAndOneDirectory(Site site) {
        site.machine("node1").run("echo mine >/var/lib/file; echo ours >/mnt/shared/file; scp /var/lib/file node3:");

        assertThat(site.machine("node2").run("hostname; ls /var/lib; cat /mnt/shared/file; ssh node3 cat file"))
                .isEqualTo("node2\nours\nmine\n");
    }

    @Test
    void aWrongOutputOrExitCodeFails(Site site) {
        Block wrongOutput = new Block("page:1", "sh", "echo two", new ShownOutput("one"));
        Block failsEarly = new Block("page:2", "sh", "false\necho one", new ShownOutput("one"));

        assertThatThrownBy(() -> new Commands(site, wrongOutput).on("node1")).hasMessageContaining("page:1 shows");
        assertThatThrownBy(() -> new Commands(site, failsEarly).on("node1"))
                .hasMessageContaining("exit code at page:2");
        assertThatThrownBy(() -> new Commands(site, wrongOutput).inBackgroundOn("node1"))
                .hasMessageContaining("page:1");
    }
}
