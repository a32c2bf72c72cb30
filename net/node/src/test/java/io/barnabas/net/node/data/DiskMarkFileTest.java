package io.barnabas.net.node.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.barnabas.net.node.rules.OldDiskRule.Mark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMarkFileTest {

    private static final Mark MARK = new Mark(new UUID(1, 2), 7);

    @TempDir
    Path root;

    private DataDirectory open() throws Exception {
        DataDirectory.format(root.resolve("data"), new DataDirectory.Identity("cluster", 1));
        return DataDirectory.open(root.resolve("data"));
    }

    @Test
    void aDamagedFileIsAsOldAsAMissingOne() throws Exception {
        try (DataDirectory directory = open()) {
            Mark first = DiskMarkFile.read(directory).mark();
            assertThat(first.number()).isZero();

            DiskMarkFile.read(directory).write(MARK);
            Path file = directory.path().resolve("disk-mark");
            assertThat(file).hasContent(directory.id() + " 00000000-0000-0001-0000-000000000002 7");
            assertThat(DiskMarkFile.read(directory).mark()).isEqualTo(MARK);

            Files.writeString(file, Files.readString(file).strip());
            assertThat(DiskMarkFile.read(directory).mark()).isEqualTo(first);
        }
    }

    @Test
    void nothingIsWrittenIntoTheMountPointOfADiskThatHasGone() throws Exception {
        try (DataDirectory directory = open()) {
            DiskMarkFile file = DiskMarkFile.read(directory);
            Files.move(directory.path(), root.resolve("unmounted"));
            Files.createDirectory(directory.path());

            assertThatIOException().isThrownBy(() -> file.write(MARK));

            assertThat(directory.path()).isEmptyDirectory();
            assertThat(file.mark().number()).isZero();
        }
    }
}
