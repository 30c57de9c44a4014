package io.paddock.provision.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetFileTest {
    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeAReadableFile() throws IOException {
        file = Files.writeString(folder.resolve("file"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }

    @Test
    void aFileIsPrivateBeforeItsFirstByte() throws Exception {
        TargetFile.write(file, out -> {
            assertThat(modes()).containsExactly("rw-------", "rw-r--r--");
            out.write('n');
        });

        assertThat(file).hasContent("n");
        assertThat(modes()).containsExactly("rw-------");
    }

    @Test
    void aFailedWriteLeavesOnlyTheOldFile() throws IOException {
        assertThatThrownBy(() -> TargetFile.write(file, out -> {
                    out.write('n');
                    throw new IOException("cut");
                }))
                .hasMessage("cut");

        assertThat(file).hasContent("old");
        assertThat(modes()).hasSize(1);
    }

    @Test
    void twoWritesToOneNameDoNotMix() throws Exception {
        TargetFile.write(file, first -> {
            first.write('a');
            TargetFile.write(file, second -> second.write(new byte[] {'x', 'y', 'z'}));
            assertThat(file).hasContent("xyz");
            first.write('b');
        });

        assertThat(file).hasContent("ab");
    }

    @Test
    void aLinkStaysAndItsFileGetsTheContents() throws Exception {
        for (String name : List.of("file", "missing")) {
            Path link = Files.createSymbolicLink(folder.resolve("to-" + name), Path.of(name));

            TargetFile.write(link, out -> out.write('n'));

            assertThat(link).isSymbolicLink();
            assertThat(folder.resolve(name)).hasContent("n");
        }
        assertThat(modes()).containsOnly("rw-------");
    }

    @Test
    void aNamedPipeStaysAndItsReaderGetsTheContents() throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();
        try {
            TargetFile.write(pipe, out -> out.write('n'));

            assertThat(Files.isRegularFile(pipe)).isFalse();
            assertThat(reader.getInputStream()).hasContent("n");
        } finally {
            reader.destroy();
        }
    }

    /** Where everybody can create files, anybody may have created this one in order to get the data. */
    @ParameterizedTest
    @CsvSource({"755, 1234", "1777, 0"})
    void anUpdateByRootKeepsOwnerAndGroupUnlessTheDirectoryIsPublic(String mode, int id, @TempDir Path etc)
            throws IOException {
        Path config = Files.writeString(etc.resolve("app.env"), "old");
        assumeTrue(Files.getAttribute(config, "unix:uid").equals(0), "only root can give files away");
        Files.setAttribute(config, "unix:uid", 1234);
        Files.setAttribute(config, "unix:gid", 1234);
        Files.setAttribute(etc, "unix:mode", Integer.parseInt(mode, 8));

        TargetFile.update(config, new byte[] {'a'}, PosixFilePermissions.fromString("rw-r-----"));

        assertThat(config).hasContent("a");
        assertThat(Files.getAttribute(config, "unix:uid")).isEqualTo(id);
        assertThat(Files.getAttribute(config, "unix:gid").equals(1234)).isEqualTo(id == 1234);
    }

    @Test
    void aLinkToStandardOutputIsRecognised() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("/dev/stdout"));

        assertThat(List.of(link, Path.of("-"))).allMatch(TargetFile::isStandardOutput);
        assertThat(List.of(file, Path.of("./-"), Path.of("/"))).noneMatch(TargetFile::isStandardOutput);
    }

    private List<String> modes() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<String> modes = new ArrayList<>();
            for (Path one : files.toList()) {
                modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(one)));
            }
            return modes.stream().sorted().toList();
        }
    }
}
